title: A committed proposal
teaches: what have the capitals agreed on when Raft commits a proposal?
minutes: 20
page: 5
courses: [systems, negotiation]
edit: truce.yaml
change: the script, by adding moves
parts: [script]

facts:
  - "day 1: London proposes “A truce in the air”"
  - "day 11: Deadline → “A truce in the air” v1 has LAPSED"

questions:
  - id: stored
    ask: At the end of the run, how many of the five nodes have London's proposal in their log?
    answer: "5"
    points: 2
    why: Three nodes are enough to commit an entry, but the leader replicates it to every node that it can reach.
    feedback:
      "3": Three nodes are enough to commit the entry. Does the leader stop replicating it then?
      "1": The leader stores a move first. Then it sends the move to every node that it can reach.
      "2": Only Kyiv and Moscow decide on the truce, but Raft replicates the log to the other nodes too.
      "*": The leader sends every move to every node that it can reach. There are five nodes, and all of them are running.
  - id: consents
    ask: At the end of the run, how many capitals have consented to the truce?
    answer: "0"
    points: 2
    why: A node stores every entry, whatever its capital thinks of it. Consenting is a separate move, and nobody made it.
    feedback:
      "1": A proposal counts as a consent only if its author is a member of the vote. Here only Kyiv and Moscow decide.
      "3": Three nodes are enough to commit the proposal. But a node that stores a proposal does not consent for its capital.
      "5": Five nodes have stored the proposal. This does not mean that their capitals have said anything.
      "*": The only move in the script is London's proposal. Has Kyiv or Moscow made a move?
  - id: outcome
    ask: What is the outcome of the truce?
    options:
      - {is: adopted, says: "it gets the consents that it needs"}
      - {is: lapsed, says: "the deadline passes without a decision"}
      - {is: rejected, says: "it is voted down"}
      - {is: unknown, says: the nodes cannot tell}
    answer: lapsed
    points: 4
    why: Nobody objected, but the deadline passed without the consents of Kyiv and Moscow.
    feedback:
      adopted: >-
        Raft committed the proposal, so the nodes agree that London proposed a truce. Kyiv and Moscow have not consented to it.
      rejected: Nobody objected to the truce. Silence is neither a yes nor a no.
      unknown: All nodes and links work, so every node can see in its log who voted before the deadline.

checks:
  - id: adopted
    text: The truce is adopted
    points: 8
    expect: [{plan: truce, outcome: adopted}]
    mistakes:
      - {if: [{refused: consent, at: 6h}], say: too-early}
      - {if: [{refused: consent}, {refused: consent, at: 10d6h, not: true}], say: too-late}
      - {if: [{refused: consent}], say: not-asked}
      - {if: [{plan: truce, outcome: lapsed}, {recorded: consent}], say: one-missing}
      - {if: [{plan: truce, outcome: lapsed}], say: nobody}
    say: not-adopted
  - id: machines
    after: adopted
    text: It is also adopted when the nodes of Paris and Warsaw are down
    points: 4
    runs: [{add: [{at: 0h, crash: [paris, warsaw]}]}]
    expect: [{plan: truce, outcome: adopted}]
    say: quorum

feedback:
  not-asked: >-
    On {day}, {by}'s consent was refused: {reason}. The truce needs the consents of Kyiv and Moscow, and nobody else can
    consent for them.
  one-missing: >-
    The deadline passed on {decided} without the consent of {missing}. Both Kyiv and Moscow must consent before then.
  nobody: >-
    The deadline passed on {day}, and no consent had been recorded. Storing a proposal is not consenting to it.
  too-late: >-
    On {day}, {by}'s consent was refused: {reason}. A consent must be recorded before the deadline, 15:00 on day 11.
  too-early: >-
    On {day}, {by}'s consent was refused: {reason}. A consent must come after the proposal.
  not-adopted: >-
    The outcome is “{outcome}”, not “adopted”. {because} Go through Kyiv's and Moscow's moves in order.
  quorum: >-
    With the nodes of Paris and Warsaw down, the outcome is “{outcome}”. {because} The other three nodes must all be up and able to
    reach each other to commit a move. Does your script prevent that?

hints:
  - Run the file. The report says whose consent is missing.
  - Each consent is a step of the script, with a time, a plan and a capital.
  - "Add the step {at: day 2 09:00, consent: truce, by: kyiv}. Who else must consent?"

wrong:
  - {name: stored-three, answers: {stored: "3"}, feedback: stored=3}
  - {name: consents-five, answers: {consents: "5"}, feedback: consents=5}
  - {name: consents-one, answers: {consents: "1"}, feedback: consents=1, note: 3}
  - {name: outcome-adopted, answers: {outcome: adopted}, feedback: outcome=adopted, note: 1}
  - {name: outcome-unknown, answers: {outcome: unknown}, feedback: outcome=unknown, note: 5}
  - {name: a-majority-consents, feedback: not-asked, note: 2}
  - {name: one-party, feedback: one-missing}
  - {name: nobody-speaks, feedback: nobody}
  - {name: after-the-window, feedback: too-late}
  - {name: before-the-plan, feedback: too-early}
  - {name: an-objection, feedback: not-adopted}
  - {name: crash-london, feedback: quorum}
  - {name: another-rule, feedback: frozen}
  - {name: outcome-rejected, answers: {outcome: rejected}, feedback: outcome=rejected, note: 4}
