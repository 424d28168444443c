title: The old leader's tail
teaches: what happens to uncommitted entries when their leader crashes?
minutes: 25
courses: [systems]
edit: tail.yaml
moment: 6d
change: which nodes crash on day 3
parts: [script]
steps: [{do: crash, at: 2d, most: 1}]

facts:
  - "Paris cannot tell yet whether it was committed"
  - "day 5: Deadline; Paris's consent is still pending → “A truce in the air” v1 has LAPSED"
  - "day 7: Paris consents to v1 (scheduled for 2025-03-04 09:00) → REFUSED"

questions:
  - id: tail
    ask: What does Raft do with Paris's tail when Paris restarts on day 7?
    options:
      - {is: replaced, says: the leader's entries overwrite it}
      - {is: moved, says: "it moves to the end of the log, after the leader's entries"}
      - {is: adopted, says: the leader copies it in place of its own entries}
    answer: replaced
    points: 4
    why: A follower deletes the first entry that conflicts with the leader's, and all that follow. Paris then sends its consent again as a new entry, too late.
    feedback:
      moved: An entry never changes its index. Only the leader adds entries to the log.
      adopted: Entries flow only from the leader to the followers. A leader never overwrites or deletes entries in its own log.
  - id: kept
    ask: Paris restarts with eight entries. How many of them stay in place while it catches up?
    answer: "5"
    points: 2
    why: Both logs have an entry of term 2 at index 5, so they match up to that point, and only what follows is replaced.
    feedback:
      "0": The leader looks for the last index at which both logs have an entry of the same term. Everything up to that index is kept.
      "8": At indexes 6 to 8 the leader has entries from a different term. Paris cannot keep its own there.
      "*": Find the last index at which both logs have an entry of the same term.
  - id: doomed
    ask: Suppose that only Paris crashes on day 3. Do the logs at that moment determine what becomes of the tail?
    options:
      - {is: "yes", says: every run ends the same way for the tail}
      - {is: "no", says: "it is committed in some runs, and lost in others"}
    answer: "no"
    points: 4
    why: Any of the four can win. London would commit the tail with the first entry of its term. The others would overwrite it.
    feedback:
      "yes": >-
        London can win, and then commits the tail. But the other three are a majority, and can elect a leader without London's
        vote.

checks:
  - id: survives
    text: Paris's consent is committed by day 4 in every run
    points: 10
    seeds: 8
    expect: [{plan: truce, outcome: adopted, at: 3d12h}]
    say: other-leader
    mistakes:
      - {if: [{leader: paris, at: 2d12h}], say: paris-leads}
      - say: no-majority
        if:
          - {leader: london, at: 2d12h, not: true}
          - {leader: warsaw, at: 2d12h, not: true}
          - {leader: kyiv, at: 2d12h, not: true}
          - {leader: moscow, at: 2d12h, not: true}

feedback:
  other-steps: >-
    This step is not allowed: {step}. Change only which nodes crash on day 3 at 09:00.
  other-leader: >-
    The tail was not committed by day 4. While Warsaw, Kyiv and Moscow are all running, they can elect a leader that lacks the
    tail. Make every candidate depend on London's vote. List all crashes in one step, so that no election can happen between them.
  paris-leads: >-
    Paris is still the leader after your change. Its entries cannot reach Warsaw, Kyiv or Moscow, so it cannot commit the tail.
  no-majority: There is no leader after the crashes of day 3, so nobody can commit the tail. An election needs three running nodes.

hints:
  - Only a leader that has the tail can save it. Which node has it, apart from Paris?
  - London refuses its vote to a node with a shorter log. When does every candidate need London's vote?
  - "If only three nodes are running, a candidate needs all three votes: crash: [paris, warsaw]."

wrong:
  - {name: moves-it, answers: {tail: moved}, feedback: tail=moved, note: 1}
  - {name: takes-it-over, answers: {tail: adopted}, feedback: tail=adopted}
  - {name: keeps-nothing, answers: {kept: "0"}, feedback: kept=0}
  - {name: keeps-all, answers: {kept: "8"}, feedback: kept=8}
  - {name: always-lost, answers: {doomed: "yes"}, feedback: doomed=yes, note: 2}
  - {name: unchanged, feedback: other-leader}
  - {name: only-paris, feedback: other-leader, note: 3}
  - {name: too-many, feedback: no-majority}
  - {name: paris-stays, feedback: paris-leads}
  - {name: mends-the-lines, feedback: other-steps}
