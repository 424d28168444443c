title: The old leader's tail
teaches: what is not committed survives or vanishes with the next leader
minutes: 25
courses: [systems]
edit: tail.yaml
moment: 6d
change: which nodes crash on day 3
parts: [script]
steps: [{do: crash, at: 2d, most: 1}]

facts:
  - "day 2: Paris cannot know whether its consent to “A truce in the air” is recorded"
  - "day 5: “A truce in the air” is LAPSED"
  - "day 7: Refused: Paris's consent"

questions:
  - id: tail
    ask: On day 7 Paris comes back. The new leader has other entries at the indexes 6 to 8. What happens to Paris's tail?
    options:
      - {is: replaced, says: the leader's entries replace it}
      - {is: moved, says: Paris moves it behind the leader's entries}
      - {is: adopted, says: "the leader takes it over, since it is older"}
    answer: replaced
    points: 4
    why: A follower deletes the first entry that conflicts with the leader's, and all that follow. Paris then sends its consent again as a new entry, too late.
    feedback:
      moved: An entry never changes its index. Only the leader adds entries to the log.
      adopted: Entries flow only from the leader to the followers. A leader never overwrites or deletes entries in its own log.
  - id: kept
    ask: How many of its eight entries does Paris keep?
    answer: "5"
    points: 2
    why: Both logs have an entry of term 2 at index 5. So they are the same up to there, and only what follows is replaced.
    feedback:
      "0": The leader looks for the last index at which both logs have an entry of the same term. All up to there stays.
      "8": At the indexes 6 to 8 the leader has entries of another term. Paris cannot keep its own there.
      "*": Find the last index at which both logs have an entry of the same term.
  - id: doomed
    ask: Is a tail that only two of five nodes have stored always lost when its leader crashes?
    options:
      - {is: "yes", says: it was not committed}
      - {is: "no", says: it depends on who leads next}
    answer: "no"
    points: 4
    why: If the next leader has the tail, it sends it to the others. The tail is committed with the first entry of the new term.
    feedback:
      "yes": Not committed means that it can be lost, not that it must. What if London were elected?

checks:
  - id: survives
    text: The consent that adopts the truce is committed by day 4, in every run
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
    Your script does this: {step}. Change only which nodes crash on day 3 at 09:00.
  other-leader: >-
    A node without the tail was elected. Three nodes without the tail are a majority by themselves, so they do not
    need London's vote. They can also elect one between two crashes, unless these are one step.
  paris-leads: Paris still leads, and its entries still cannot reach a majority. So they stay uncommitted while its links lose them.
  no-majority: Your crash leaves fewer than three nodes running. They can elect no leader, so they cannot commit the tail.

hints:
  - Only a leader that has the tail can save it. Which node has it, apart from Paris?
  - London refuses its vote to a node with a shorter log. When does every candidate need London's vote?
  - "If only three nodes run, a candidate needs all three votes: crash: [paris, warsaw]."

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
