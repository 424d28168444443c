title: New nodes
teaches: how do you replace the nodes of a running cluster?
minutes: 35
courses: [systems]
edit: renew.yaml
moment: 2d
change: when the nodes of Paris, London and Warsaw are replaced
parts: [script]
steps: [{do: [wipe, restart], when: false}]

facts:
  - "day 2: Fault: Paris's, London's and Warsaw's nodes crash and lose their disks"
  - "day 3: Repair: Paris's, London's and Warsaw's nodes restart"
  - "day 3: The run continues before the nodes are ready: there is no leader"
  - "day 7: Moscow's consent to v1 is queued"

questions:
  - id: leads
    ask: At the end of day 3, all five nodes are running and all links work. Is there a leader?
    options:
      - {is: "yes", says: one of the five has been elected}
      - {is: "no", says: no election has succeeded}
    answer: "no"
    points: 4
    why: A new node cannot vote until a leader has sent it the log. Kyiv and Moscow are two of five, and cannot elect a leader.
    feedback:
      "yes": The new nodes cannot vote until a leader has sent them the log. How many votes are left to elect that leader?
  - id: votes
    ask: Suppose that only Warsaw's node is replaced. How many voters does the cluster have while the new node catches up?
    answer: "4"
    points: 2
    why: The leader makes Warsaw a non-voter until it has caught up. Three of the remaining four voters are a majority.
    feedback:
      "5": Warsaw's new node is not a voter until it has caught up.
      "*": The question asks for all voters, not for a majority. Which of the five nodes cannot vote yet?
  - id: moves
    ask: All three nodes are replaced as in the unchanged file. Is Kyiv's consent in any node's log at the end of day 3?
    options:
      - {is: "yes", says: at least one node has it}
      - {is: "no", says: it has been erased or overwritten everywhere}
    answer: "yes"
    points: 2
    why: Kyiv and Moscow still have the whole log, although two of five nodes cannot commit anything new.
    feedback:
      "no": Kyiv and Moscow kept their disks, and no leader has overwritten their logs.

checks:
  - {id: adopted, text: "All three nodes are new by day 6, and the truce is adopted", points: 6}
  - {id: fails, after: adopted, text: It also works if Kyiv loses its disk during a replacement, points: 6}

feedback:
  other-steps: >-
    This step is not allowed: {step}. Change only when the nodes are replaced, with wipe and restart.
  not-new: >-
    The nodes of Paris, London and Warsaw must each be wiped and then restarted by day 6 at 09:00. Your script does not do that
    for {who}.
  no-leader: >-
    The outcome is “{outcome}”. {because} Too few voters were left. A new node becomes a voter only when a majority of the current
    voters commits that change.
  no-reserve: >-
    On {day} the check erased Kyiv's disk while the nodes of {who} were being replaced. Fewer than three nodes still had the log,
    and the outcome is “{outcome}”. Start each new node before you wipe the next one.
  two-at-once: >-
    On {day} the nodes of {who} had empty disks at the same time. If Kyiv lost its disk at that moment, fewer than three nodes
    would have the log. Start each new node before you wipe the next one.

hints:
  - How many nodes have the log on day 3? How many votes does a leader need?
  - Once a new node has caught up, it votes, and can help to admit the next one.
  - "Replace one node at a time: {at: day 2 09:00, wipe: paris}, {at: day 3 09:00, restart: paris}, then London, then Warsaw."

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
