title: Silence gives consent
teaches: what can you conclude when a capital says nothing?
minutes: 35
courses: [systems, negotiation]
edit: silence.yaml
change: the procedure
parts: [procedures]

facts:
  - "day 2: Fault: Kyiv's node is isolated"
  - "day 2: Kyiv's veto of v1 is queued"
  - "day 4: Deadline; Kyiv's veto is still pending → silence counts as consent for Paris, Warsaw, Ankara and Kyiv"
  - "REFUSED: the vote has closed, and “A harbour for all” stays adopted"

questions:
  - id: adopted
    ask: What is the state of the plan on day 5?
    options:
      - {is: adopted, says: it has passed}
      - {is: rejected, says: it has failed}
      - {is: open, says: it is not decided yet}
    answer: adopted
    points: 2
    why: At the deadline, the record had no move from Kyiv. This procedure counts that as consent.
    feedback:
      rejected: Kyiv's veto could not reach the leader, so it was not committed. Only committed moves count.
      open: The other four nodes are a majority, so they carry on. The deadline passes whether or not Kyiv can be reached.
  - id: tells
    ask: >-
      Imagine a second run, in which no link fails and Kyiv chooses to say nothing. On day 5, could London tell the two runs apart
      from the committed moves alone?
    options:
      - {is: "yes", says: the moves differ}
      - {is: "no", says: the moves are the same}
    answer: "no"
    points: 2
    why: In both runs, the record has no move from Kyiv.
    feedback:
      "yes": A failed link is not a move, and the veto has not reached the leader. In both runs, the record has no move from Kyiv.
  - id: later
    ask: What effect does Kyiv's veto have once the links work again on day 6?
    options:
      - {is: refused, says: it has no effect on the plan}
      - {is: counts, says: it counts as a veto of day 2}
      - {is: reopens, says: it starts a new vote}
    answer: refused
    points: 4
    why: The veto is committed on day 6, but the plan was adopted on day 4. The procedure refuses a veto of a decided plan.
    feedback:
      counts: A move is dated when it reaches the leader. If moves could be backdated, no decision would ever be final.
      reopens: The plan was decided on day 4, and this procedure cannot reopen a decision.

checks:
  - id: cut
    text: The plan is not adopted if Kyiv is against it and is isolated for four days
    points: 4
    expect: [{plan: harbour, outcome: adopted, not: true}]
    mistakes:
      - if: [{refused: object, not: true}, {refused: veto, not: true}, {recorded: object, not: true}, {recorded: veto, not: true}]
        say: kyiv-not-asked
    say: by-silence
  - id: longer
    after: cut
    text: The plan is not adopted if Kyiv is against it and is isolated for ten days
    points: 4
    runs: [{script: [{at: 12h, propose: harbour, by: london}, {at: 1d, isolate: kyiv}, {at: 11d, heal: kyiv}]}]
    expect: [{plan: harbour, outcome: adopted, not: true}]
    say: longer-window
  - id: quiet
    after: cut
    text: The plan is adopted by day 10 if Kyiv consents, even with Paris's node down
    points: 4
    runs:
      - script: [{at: 12h, propose: harbour, by: london}, {at: 13h, crash: paris}]
        set: {capitals/kyiv/policy/red_lines: []}
    expect: [{plan: harbour, outcome: adopted, within: 9d}]
    mistakes:
      - {if: [{plan: harbour, outcome: open}], say: too-slow}
      - {if: [{plan: harbour, outcome: adopted}], say: too-slow}
    say: nobody-quiet

feedback:
  by-silence: >-
    On {day} the plan was adopted, although Kyiv was against it. Your procedure can pass without an explicit consent from Kyiv. It
    needs a stage whose rule requires Kyiv's consent, and in which silence does not count as consent.
  longer-window: >-
    Your procedure works if Kyiv is isolated for four days. With a ten-day outage, the plan was adopted on {day}. An outage can
    outlast any window, so require an explicit consent from Kyiv.
  kyiv-not-asked: >-
    On {day} the plan was adopted, and Kyiv never voted against it. Is Kyiv a member of a stage that waits for its vote?
  nobody-quiet: >-
    In this run Kyiv is in favour and Paris's node is down, and the outcome is “{outcome}”. {because} Give Kyiv a day to vote, and
    let the silence of the others count as consent.
  too-slow: >-
    In this run nobody is against the plan, but it is still open on day 10. A stage with a silent member can last for its whole
    window. Add up your windows.

hints:
  - Whose consent must be explicit? For which capitals is silence enough?
  - The key silence applies to all members of a stage. To treat one capital differently, use two stages.
  - "Remove Kyiv from the stage in which silence counts. Then add a stage: {name: kyiv, members: kyiv, rule: {consent_of: kyiv}, window: 5d}."

wrong:
  - {name: objection-counts, answers: {adopted: rejected}, feedback: adopted=rejected}
  - {name: stays-open, answers: {adopted: open}, feedback: adopted=open}
  - {name: can-tell, answers: {tells: "yes"}, feedback: "tells=yes"}
  - {name: dated-back, answers: {later: counts}, feedback: later=counts, note: 4}
  - {name: reopened, answers: {later: reopens}, feedback: later=reopens}
  - {name: shorter-window, feedback: by-silence}
  - {name: kyiv-must-consent, feedback: by-silence, note: 2}
  - {name: a-week, feedback: longer-window, note: 1}
  - {name: without-kyiv, feedback: kyiv-not-asked}
  - {name: everybody-speaks, feedback: nobody-quiet, note: 3}
  - {name: half-a-year, feedback: too-slow}
  - {name: another-term, feedback: frozen}
