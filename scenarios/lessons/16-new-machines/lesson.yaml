title: New nodes
teaches: "change the members one at a time, since a majority must store each change"
minutes: 35
courses: [systems]
edit: renew.yaml
moment: 2d
change: when the nodes of Paris, London and Warsaw are replaced
parts: [script]
steps: [{do: [wipe, restart], when: false}]

facts:
  - "day 2: Disks lost: Paris, London and Warsaw"
  - "day 3: Nodes restarted: Paris, London and Warsaw"
  - "day 3: Raft has not finished its work: nobody leads"
  - "day 7: Moscow consents to “A truce in the air”, but"

questions:
  - id: leads
    ask: On day 3 all five nodes run again. Three of them are new. Is there a leader?
    options:
      - {is: "yes", says: five nodes run}
      - {is: "no", says: only two of them can vote}
    answer: "no"
    points: 4
    why: A new node has no vote until a leader has sent it the record. Kyiv and Moscow are two of five, and cannot elect a leader.
    feedback:
      "yes": The new nodes do not know how the old ones have voted. So they do not vote until a leader has sent them the record.
  - id: votes
    ask: Only Warsaw gets a new node. How many nodes have a vote while the leader sends Warsaw the record?
    answer: "4"
    points: 2
    why: First the leader takes Warsaw's vote away. Then three of the other four are a majority.
    feedback:
      "5": The new node has no vote until it has the record.
      "*": Five nodes had a vote. The leader has taken one vote away.
  - id: moves
    ask: Kyiv's consent was recorded on day 1. Does anybody still have it on day 3?
    options:
      - {is: "yes", says: "Kyiv and Moscow have it"}
      - {is: "no", says: "a majority has lost it, so it is gone"}
    answer: "yes"
    points: 2
    why: The two old nodes still have the whole record. But two of five cannot add a move to it.
    feedback:
      "no": The nodes of Kyiv and Moscow were not replaced. They have the whole record.

checks:
  - {id: adopted, text: "All three nodes are new by day 6, and the truce is adopted", points: 6}
  - {id: fails, after: adopted, text: "It also works if the disk of Kyiv's node fails meanwhile", points: 6}

feedback:
  other-steps: >-
    Your script does this: {step}. Change only when the nodes are replaced, with wipe and restart.
  not-new: >-
    By day 6, 09:00, these nodes must be replaced and run: Paris, London and Warsaw. In your script this is not so for {who}.
  no-leader: >-
    The truce is {outcome}. {because} Too many nodes were new at the same time. Those that had the record were not a majority, so they could
    not admit the new ones.
  no-reserve: >-
    On {day}, while {who} had no record, the disk of Kyiv's node failed too. Then only two nodes of five had the record, and the truce is
    {outcome}. Replace one node at a time, and start it before you replace the next one.
  two-at-once: >-
    On {day} the nodes of {who} had no record at the same time. If the disk of Kyiv's node fails at that moment, only two nodes of five
    have the record. Replace one node at a time, and start it before you replace the next one.

hints:
  - How many nodes have the record on day 3? How many are needed to elect a leader?
  - A node that has the record again can help to admit the next one.
  - "Replace one node at a time: {at: 1d, wipe: paris}, {at: 2d, restart: paris}, then London, then Warsaw."

wrong:
  - {name: five-run, answers: {leads: "yes"}, feedback: leads=yes, note: 1}
  - {name: five-vote, answers: {votes: "5"}, feedback: votes=5}
  - {name: two-vote, answers: {votes: "2"}, feedback: votes=2}
  - {name: all-is-lost, answers: {moves: "no"}, feedback: moves=no, note: 4}
  - {name: later, feedback: no-leader, note: 2}
  - {name: next-before-the-last-is-back, feedback: no-leader}
  - {name: two-and-one, feedback: no-reserve}
  - {name: only-paris, feedback: not-new}
  - {name: left-off, feedback: not-new}
  - {name: keeps-the-disks, feedback: other-steps}
  - {name: two-for-a-moment, feedback: two-at-once, note: 3}
