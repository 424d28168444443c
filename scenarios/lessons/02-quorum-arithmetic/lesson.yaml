title: "Quorum arithmetic: how many can be silent?"
teaches: how many nodes can fail, and why a sixth node does not help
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
  - "day 6: Nodes restarted: Paris"

questions:
  - id: of-four
    ask: There are four voting nodes. How many can be down while moves are still recorded?
    answer: "1"
    points: 2
    why: A majority of four is three. Half is not a majority.
    feedback:
      "2": >-
        Two of four are half, and half is not a majority. If a link between two and two nodes is cut, both halves would
        record moves, and there would be two records.
      "*": More than half of all nodes must run. More than half of four is three, so one can be down.
  - id: of-five
    ask: There are five. How many can be down?
    answer: "2"
    points: 2
    why: A majority of five is three.
    feedback:
      "3": Two nodes would still run. This is less than half of five. Nodes that are down count too.
      "*": More than half of all nodes must run. More than half of five is three, so two can be down.
  - id: of-six
    ask: There are six. How many can be down?
    answer: "2"
    points: 2
    why: A majority of six is four. So six nodes can lose two, as five nodes can.
    feedback:
      "3": Three of six are half, and half is not a majority. With six nodes, no more can be down than with five.
      "*": More than half of all nodes must run. More than half of six is four, so two can be down.
  - id: of-seven
    ask: There are seven. How many can be down?
    answer: "3"
    points: 2
    why: A majority of seven is four.
    feedback:
      "*": More than half of all nodes must run. More than half of seven is four, so three can be down.

checks:
  - id: most
    text: On day 3 as many voting nodes as possible are down, and Kyiv's words are recorded
    points: 4
    runs: &leaders [{}, {add: [{at: 6h, chair: paris}]}, {add: [{at: 6h, chair: washington}]}]
  - {id: one-more, after: most, text: "One more voting node is down, and Kyiv must wait", points: 4, runs: *leaders}
  - {id: back, after: one-more, text: "One node restarts, and Kyiv's words are recorded", points: 4, runs: *leaders}

feedback:
  other-steps: >-
    Your script does this: {step}. In this exercise nodes only crash and restart, at the three times in the file.
    Leave all other steps as they were.
  kyiv-down: >-
    Kyiv's own node is down when Kyiv speaks on {day}. A capital can only make moves through its own node. Take down
    other nodes.
  no-quorum: >-
    On {day} Kyiv's words could not be recorded: {why}. {down} of the six voting nodes were down, and {up} of six is not a
    majority. Nodes that are down count too.
  too-few: >-
    Kyiv's words were recorded on {day}. Your first step takes down {down} of the six voting nodes. One more can be down, since
    four of six are still a majority. {observer}
  still-recorded: >-
    Kyiv's words were recorded at once on {day}. So a majority was still running. Your second step takes down {what}.
    {observer}
  too-many: >-
    Kyiv must wait on {day}. This is right, but your second step takes down {n} voting nodes. One is enough.
  still-waiting: >-
    On {day} Kyiv's words are still not recorded: {why}. Your third step restarts {what}. {observer}
  too-much-back: >-
    Kyiv's words are recorded on {day}, but your third step restarts {n} nodes. One voting node is enough.

hints:
  - Count the nodes that vote. Ankara is an observer, so its node does not vote.
  - Six nodes vote, so four must run. One of them must be Kyiv's.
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
