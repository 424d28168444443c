title: "Quorum arithmetic: how many can be silent?"
teaches: how many nodes can fail before a cluster stops committing?
minutes: 20
courses: [systems]
edit: quorum.yaml
moment: 3d
change: which nodes the three steps crash and restart
parts: [script]
steps: [{do: [crash, restart], at: [1d, 3d, 5d]}]

facts:
  - "day 3: Kyiv says: “We are still here”"
  - "day 5: Kyiv says: “Is anybody there”"
  - "day 6: Repair: Paris's node restarts"

questions:
  - id: of-four
    ask: A cluster has four voting nodes. At most how many can be down while it still commits entries?
    answer: "1"
    points: 2
    why: A majority of four is three. Half is not a majority.
    feedback:
      "2": >-
        Two of four are not a majority. If half were enough, both halves of a partitioned cluster could commit conflicting
        entries.
      "*": More than half of all nodes must be running. More than half of four is three, so one can be down.
  - id: of-five
    ask: >-
      Another cluster has five voting nodes and two observers. Both observers are running. At most how many voting nodes can be
      down while it still commits entries?
    answer: "2"
    points: 2
    why: Observers do not count towards the quorum, and a majority of five is three.
    feedback:
      "3": That leaves two of the five voting nodes. The observers store entries, but do not count towards the quorum.
      "*": The quorum is a majority of all five voting nodes, including those that are down. How many does that leave to spare?
  - id: of-six
    ask: >-
      In quorum.yaml, six nodes vote. They crash one by one, with time for an election in between. At most how many can crash
      while the cluster still commits entries?
    answer: "2"
    points: 2
    why: The quorum stays at four of six, however slowly the nodes fail. Six nodes tolerate no more failures than five.
    feedback:
      "3": Three of six is only half, not a majority. Six nodes tolerate no more failures than five.
      "*": A crashed node is still a member of the cluster, so the quorum stays at four of six.
  - id: of-seven
    ask: >-
      Suppose that all seven nodes vote. A partition cuts a group off from the leader. At most how many nodes can that group
      have, if the leader is to keep committing entries?
    answer: "3"
    points: 2
    why: The leader needs four of the seven nodes on its side, including itself.
    feedback:
      "*": The leader needs a majority of all seven nodes on its side, and it counts itself. How many are left?

checks:
  - id: most
    text: On day 3 as many voting nodes as possible are down, and Kyiv's first statement is recorded
    points: 4
    runs: &leaders [{}, {add: [{at: 6h, chair: paris}]}, {add: [{at: 6h, chair: washington}]}]
  - {id: one-more, after: most, text: "One more voting node is down, and Kyiv must wait", points: 4, runs: *leaders}
  - {id: back, after: one-more, text: "One node restarts, and Kyiv's second statement is recorded", points: 4, runs: *leaders}

feedback:
  other-steps: >-
    This step is not allowed: {step}. In this exercise nodes only crash and restart, at the three times in the file.
    Leave all other steps as they were.
  kyiv-down: >-
    Step A crashes Kyiv's own node, which Kyiv needs for its statement on {day}. Crash other nodes.
  no-quorum: >-
    On {day} Kyiv's statement could not be recorded: {why}. Step A crashes {down} of the six voting nodes, which leaves {up}.
    The quorum is a majority of all six.
  too-few: >-
    Kyiv's statement was recorded on {day}, but step A crashes only {down} of the six voting nodes. The cluster can lose more.
    {observer}
  still-recorded: >-
    Kyiv's statement was recorded immediately on {day}, so a quorum was still running. Step B must crash a voting node that is
    still up. {observer}
  too-many: >-
    Kyiv has to wait on {day}, as it should. But step B crashes {n} voting nodes, and it must crash exactly one.
  still-waiting: >-
    On {day} Kyiv's statement is still not recorded: {why}. After step C, a quorum of the voting nodes must be running,
    including Kyiv's. {observer}
  too-much-back: >-
    Kyiv's statement is recorded on {day}, but step C restarts {n} voting nodes. It must restart exactly one.

hints:
  - Count the nodes that vote. Ankara is an observer, so its node does not vote.
  - Six nodes vote, so four must be running. One of them must be Kyiv's.
  - "Step A takes down two voting nodes, step B takes down one more, and step C restarts one of these three."

wrong:
  - {name: half-of-four, answers: {of-four: "2"}, feedback: of-four=2}
  - {name: three-of-five, answers: {of-five: "3"}, feedback: of-five=3}
  - {name: half-of-six, answers: {of-six: "3"}, feedback: of-six=3}
  - {name: two-of-seven, answers: {of-seven: "2"}, feedback: of-seven=2}
  - {name: counts-ankara, feedback: no-quorum}
  - {name: takes-ankara, feedback: too-few, note: 2}
  - {name: kyiv-itself, feedback: kyiv-down}
  - {name: observer-second, feedback: still-recorded}
  - {name: two-more, feedback: too-many}
  - {name: observer-back, feedback: still-waiting}
  - {name: all-back, feedback: too-much-back}
  - {name: a-partition, feedback: other-steps}
  - {name: one-alone, answers: {of-five: "4"}, feedback: of-five=4, note: 1}
