title: Three of five nodes have stored it
teaches: when is a log entry committed?
minutes: 40
courses: [systems]
edit: term.yaml
moment: 3d12h
change: which nodes do not get Paris's entries on day 4
parts: [script]
steps: [{do: cut, at: 3d}]

facts:
  - "Paris cannot tell yet whether it was committed"
  - "day 3: Raft: Moscow's node is leader, term 3"
  - "day 4: Raft: Paris's node is leader, term 4"
  - "day 5: Fault: Paris's and Warsaw's nodes crash"
  - "day 5: Raft: Moscow's node is leader, term 5"
  - "day 11: Deadline; Paris's consent is still pending → “A truce in the air” v1 has LAPSED"

questions:
  - id: stored
    ask: Look at the logs at the end of day 4. Is the consent committed?
    options:
      - {is: "yes", says: "every later leader is certain to have it"}
      - {is: "no", says: "a later leader may or may not have it"}
    answer: "no"
    points: 4
    why: >-
      A leader commits by counting copies only for entries of its own term. Only two of the five nodes have an entry of term 4.
    feedback:
      "yes": A leader counts only entries of its own Raft term. Here this is term 4, and only two nodes have such an entry.
  - id: wins
    ask: On day 5 only London, Kyiv and Moscow are running. Can Moscow win an election?
    options:
      - {is: "yes", says: London and Kyiv would both vote for it}
      - {is: "no", says: London would refuse to vote for it}
    answer: "yes"
    points: 2
    why: Moscow's last entry is from term 3, while London's and Kyiv's are from term 2, so both vote for Moscow.
    feedback:
      "no": The term of the last entry matters more than the log's length. Moscow's last entry is from term 3, and London's from term 2.
  - id: london
    ask: On day 5 these three elect a leader. What then happens to entry 6 in London's log?
    options:
      - {is: stays, says: the leader copies it to the other nodes}
      - {is: replaced, says: the leader overwrites it with another entry}
    answer: replaced
    points: 2
    why: Moscow wins, and its entry 6 is from term 3. London deletes its conflicting entry, which was never committed.
    feedback:
      stays: Moscow has an entry from a different term at that index. A follower deletes an entry that conflicts with the leader's, and all that follow it.

checks:
  - {id: recorded, text: "Paris's log, with its consent, is committed on day 4, while Paris is leader", points: 8}
  - {id: few, after: recorded, text: Paris's entries reach as few nodes as possible, points: 4}

feedback:
  other-steps: >-
    This step is not allowed: {step}. Change only the step of day 4 that says which nodes do not get Paris's entries.
  not-recorded: >-
    Paris got no confirmation on day 4 that its consent was committed. On day 5 {leader} was elected, and the outcome is “{outcome}”.
    How many nodes have told Paris that they have an entry of its current term?
  too-many: >-
    Paris's consent is committed, but your file lets Paris's entries reach every running node. Three of the five nodes are enough.

hints:
  - Run "parley log term.yaml --when 'day 4 23:00'". How many nodes have an entry of term 4?
  - Entry 6 is committed as soon as a majority has an entry of term 4. How many more nodes need one?
  - "Remove either London or Kyiv from the list in the marked line, for example to: [london]."

wrong:
  - {name: three-are-enough, answers: {stored: "yes"}, feedback: stored=yes, note: 1}
  - {name: london-objects, answers: {wins: "no"}, feedback: wins=no}
  - {name: stays-for-ever, answers: {london: stays}, feedback: london=stays, note: 2}
  - {name: unchanged, feedback: not-recorded}
  - {name: london-instead, feedback: not-recorded}
  - {name: everybody, feedback: too-many}
  - {name: moscow-stays-down, feedback: other-steps}
