title: Who can win?
teaches: how do the nodes' logs decide an election?
minutes: 25
courses: [systems]
edit: logs.yaml
moment: 4d
change: which nodes restart on day 5
parts: [script]
steps: [{do: restart, at: 4d, most: 1}]

facts:
  - "day 3: Raft: Moscow's node is leader, term 3"
  - "day 5: Raft: Moscow's node is leader"

questions:
  - id: winner
    ask: Paris, Kyiv and Moscow restart. Which node becomes the leader?
    options:
      - {is: paris, says: always Paris}
      - {is: moscow, says: always Moscow}
      - {is: first, says: the node that times out first}
    answer: moscow
    points: 4
    why: With three nodes running, a candidate needs all three votes. Moscow's last entry is from term 3, so it votes for neither of the others.
    feedback:
      paris: Length matters only if the last entries are from the same term. Paris's is from term 2, and Moscow's from term 3.
      first: The first candidate still needs all three votes. Would Moscow vote for a log that ends in term 2?
  - id: able
    ask: Suppose that all five nodes restart. How many of them have a chance of winning the first election?
    answer: "3"
    points: 4
    why: Moscow, Paris and London. London can get the votes of Warsaw and Kyiv. Warsaw can get only Kyiv's, and Kyiv only its own.
    feedback:
      "1": The winner need not have the most up-to-date log of all five. It needs two other nodes whose logs are not more up to date.
      "*": For each node, count the others whose logs are not more up to date than its own. It needs two.
  - id: lost
    ask: >-
      Suppose that you can choose which nodes restart, and which times out first. Can a node without entry 4 win the first
      election?
    options:
      - {is: "yes", says: with the right choice}
      - {is: "no", says: not with any choice}
    answer: "no"
    points: 2
    why: Only Kyiv lacks entry 4, and every other node refuses to vote for it. This is how Raft protects a committed entry.
    feedback:
      "yes": Only Kyiv lacks entry 4. It needs two more votes, but every other log is more up to date than its own.

checks:
  - id: london
    text: London is elected in every run
    points: 10
    seeds: 8
    expect: [{leader: london}]
    say: no-leader
    mistakes:
      - {if: [{leader: moscow}], say: moscow-wins}
      - {if: [{leader: paris}], say: paris-wins}

feedback:
  other-steps: >-
    This step is not allowed: {step}. Change only which nodes start on day 5 at 09:00.
  moscow-wins: >-
    Moscow was elected. Its last entry is from term 3, so every other node can vote for it, and it refuses to vote for London.
  paris-wins: >-
    Paris was elected. Its log ends in the same term as London's and is longer, so any node that would vote for London would also
    vote for Paris.
  late-start: >-
    London was elected before {who} had started. Restart your nodes in a single step, so that any of them can time out first.
  no-leader: London was not elected. Its node must be running, together with two others that would vote for it.

hints:
  - A node refuses its vote if its own log is more up to date. Compare the terms of the last entries. If they are equal, compare the lengths.
  - Which nodes would vote for London? Which could beat it if they were running?
  - "London needs the two nodes whose logs are behind its own: restart: [london, warsaw, kyiv]."

wrong:
  - {name: longest-wins, answers: {winner: paris}, feedback: winner=paris, note: 1}
  - {name: fastest-wins, answers: {winner: first}, feedback: winner=first}
  - {name: only-the-best, answers: {able: "1"}, feedback: able=1, note: 2}
  - {name: kyiv-can, answers: {lost: "yes"}, feedback: lost=yes}
  - {name: unchanged, feedback: moscow-wins}
  - {name: with-moscow, feedback: moscow-wins}
  - {name: with-paris, feedback: paris-wins}
  - {name: only-two, feedback: no-leader}
  - {name: handed-over, feedback: other-steps}
  - {name: moscow-comes-later, feedback: late-start}
