title: The minority that kept talking
teaches: what does a network partition do to a decision with a deadline?
minutes: 25
courses: [systems]
edit: sides.yaml
moment: 2d
change: the two groups in the partition of day 3
parts: [script]
steps: [{do: partition, at: 2d}]

facts:
  - "day 2: Kyiv consents to v1"
  - "day 3: Fault: partition Washington, Paris | London, Kyiv, Warsaw"
  - "day 4: Washington's consent to v1 is queued: its node has no quorum"
  - "day 8: Deadline; Washington's consent is still pending → “A truce in the air” v1 has LAPSED"
  - "day 9: Washington consents to v1 (scheduled for 2025-03-06 09:00) → REFUSED"

questions:
  - id: leads
    ask: After the split, which leader can commit new entries?
    options:
      - {is: goes-on, says: "Washington goes on, and no other leader can"}
      - {is: ends, says: "Washington's turn ends, and only a new leader can"}
      - {is: both, says: "both Washington and a new leader can"}
    answer: ends
    points: 2
    why: >-
      London, Kyiv and Warsaw are a majority, and elect a new leader. Washington cannot commit with two nodes. In Parley it also
      steps down, whereas in the paper it would lead until it saw a higher term.
    feedback:
      goes-on: Washington reaches two of the five nodes, including its own. What do the other three do when its heartbeats stop?
      both: A leader needs a majority of all five nodes to commit an entry. Can two separate groups both have one?
  - id: consent
    ask: Where is Washington's consent on day 5?
    options:
      - {is: recorded, says: "it is committed in Washington's group"}
      - {is: waits, says: "Washington's node is still trying to submit it"}
      - {is: lost, says: "Washington's node has dropped it"}
    answer: waits
    points: 2
    why: Two nodes cannot commit it. Like any Raft client, Washington's node retries until it gets a reply.
    feedback:
      recorded: A move is recorded only when a majority has stored it. Washington can reach one other node. Two of five are not enough.
      lost: What does a Raft client do when its request times out? See §8.
  - id: heals
    ask: What does the committed log say about Washington's consent on day 10?
    options:
      - {is: counts, says: "it is in the log, and counts for the truce"}
      - {is: refused, says: "it is in the log, but the state machine has refused to count it"}
      - {is: vanishes, says: "it is not in the log"}
    answer: refused
    points: 2
    why: The consent reaches a leader on day 9, and gets that timestamp. Raft commits it, but the deadline has passed.
    feedback:
      counts: An entry gets its timestamp from the leader. When can Washington's consent first reach a leader with a quorum?
      vanishes: >-
        Washington's node is still retrying on day 9. Raft commits an entry whether or not the state machine will accept it.
  - id: truce
    ask: What is the outcome of the truce?
    options:
      - {is: lapsed, says: "the deadline passes without a decision"}
      - {is: vetoed, says: "Washington counts as having said no"}
      - {is: adopted, says: "both consents count"}
    answer: lapsed
    points: 2
    why: Both capitals wanted the truce, but the partition delayed one consent until after the deadline.
    feedback:
      vetoed: Washington said yes, but its move could not be recorded in time. Nobody blocked anything.
      adopted: Both said yes, but only one consent was recorded in time.

checks:
  - id: in-time
    text: Washington's consent is recorded on day 4, with any leader
    points: 12
    runs: [{}, {add: [{at: 1d12h, chair: kyiv}]}, {add: [{at: 1d12h, chair: london}]}, {add: [{at: 1d12h, chair: paris}]}]

feedback:
  other-steps: >-
    This step is not allowed: {step}. Change only the groups in the partition of day 3, and leave all other steps as they were.
  kyiv-moved: >-
    You moved Kyiv. Move another capital.
  no-group: >-
    On day 3 {who} can still reach capitals that are cut off from each other. Put each capital into one group.
  moved-more: >-
    You moved {n} capitals to another group. Move exactly one.
  minority: >-
    On {day} Washington's consent could not be recorded: {why}. Washington's group is {side}, which is {n} of the five nodes. It
    needs a majority, whichever node led before.

hints:
  - How many nodes are needed to record a move? Count the capitals in Washington's group.
  - "Washington is the leader before the links fail. Does this help its group?"
  - Put London or Warsaw into Washington's group.

wrong:
  - {name: leads-on, answers: {leads: goes-on}, feedback: leads=goes-on, note: 1}
  - {name: two-leaders, answers: {leads: both}, feedback: leads=both}
  - {name: recorded-alone, answers: {consent: recorded}, feedback: consent=recorded}
  - {name: lost-for-ever, answers: {consent: lost}, feedback: consent=lost, note: 2}
  - {name: dated-back, answers: {heals: counts}, feedback: heals=counts, note: 3}
  - {name: blocked, answers: {truce: vetoed}, feedback: truce=vetoed, note: 4}
  - {name: swap, feedback: moved-more}
  - {name: three-sides, feedback: minority}
  - {name: kyiv-comes-over, feedback: kyiv-moved}
  - {name: heal-early, feedback: other-steps}
  - {name: london-in-no-group, feedback: no-group}
