title: An old entry counts only with a new one
teaches: an entry of an earlier Raft term is not committed by counting nodes
minutes: 40
courses: [systems]
edit: term.yaml
moment: 3d12h
change: which nodes do not get the entries of Paris on day 4
parts: [script]
steps: [{do: cut, at: 3d}]

facts:
  - "day 2: Paris cannot know whether its consent to “A truce in the air” is recorded"
  - "day 3: Moscow's node is elected leader (Raft term 3)"
  - "day 4: Paris's node is elected leader (Raft term 4)"
  - "day 5: Nodes crashed: Paris and Warsaw"
  - "day 5: Moscow's node is elected leader (Raft term 5)"
  - "day 11: “A truce in the air” is LAPSED. consent (1): Moscow"

questions:
  - id: stored
    ask: >-
      On day 4 Paris, London and Warsaw have stored the consent, an entry of Raft term 2. Only Paris and Warsaw have stored an entry of
      term 4. Is the consent recorded?
    options:
      - {is: "yes", says: "three of five nodes have stored it"}
      - {is: "no", says: "it can still be deleted"}
    answer: "no"
    points: 4
    why: The leader of term 4 counts only entries of term 4. Two of five nodes are not enough.
    feedback:
      "yes": A leader counts only entries of its own Raft term. Here this is term 4, and only two nodes have such an entry.
  - id: wins
    ask: On day 5 Paris and Warsaw are down. Moscow has never stored the consent. Can Moscow become the leader?
    options:
      - {is: "yes", says: it can}
      - {is: "no", says: "London has more entries, and votes against it"}
    answer: "yes"
    points: 2
    why: The last entry of Moscow is of term 3. Those of London and Kyiv are of term 2. So both vote for Moscow.
    feedback:
      "no": First the Raft term of the last entry counts, and then the number of entries. Moscow's last entry is of term 3, London's of term 2.
  - id: london
    ask: Moscow leads on day 5. What happens to the consent in London's log?
    options:
      - {is: stays, says: it stays}
      - {is: replaced, says: Moscow's entry replaces it}
    answer: replaced
    points: 2
    why: Every log must become the same as the leader's. Nobody had said that the consent was recorded.
    feedback:
      stays: Moscow has an entry of another term at that index. A follower deletes an entry that conflicts with the leader's, and all that follow it.

checks:
  - {id: recorded, text: "Paris's consent is recorded on day 4, while Paris leads", points: 8}
  - {id: few, after: recorded, text: One more node is enough, points: 4}

feedback:
  other-steps: >-
    Your script does this: {step}. Change only the step of day 4 that says which nodes do not get the entries of Paris.
  not-recorded: >-
    On day 4 Paris's consent was not recorded. For that, Paris must lead, and know of three nodes with an entry of its Raft term. After that it
    depends on the next leader whether the consent survives. Here the next leader is {leader}, and the truce is {outcome}.
  too-many: >-
    Paris's consent is recorded, but now all running nodes get the entries of Paris. Three of five are enough: Paris, Warsaw and one more.

hints:
  - "Look at the logs: parley view term.yaml. How many nodes have an entry of Raft term 4 on day 4?"
  - "Paris and Warsaw have an entry of term 4. Which nodes do not get the entries of Paris?"
  - "Warsaw must still get the entries. Take London or Kyiv out of the list: to: [london]."

wrong:
  - {name: three-are-enough, answers: {stored: "yes"}, feedback: stored=yes, note: 1}
  - {name: london-objects, answers: {wins: "no"}, feedback: wins=no}
  - {name: stays-for-ever, answers: {london: stays}, feedback: london=stays, note: 2}
  - {name: unchanged, feedback: not-recorded}
  - {name: london-instead, feedback: not-recorded}
  - {name: everybody, feedback: too-many}
  - {name: moscow-stays-down, feedback: other-steps}
