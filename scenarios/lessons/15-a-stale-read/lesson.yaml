title: A stale read
teaches: "a node's copy of the record can be old, so check where you write"
minutes: 35
courses: [systems]
edit: copy.yaml
moment: 3d
change: Dogwood's policy, and steps in which Dogwood pledges
parts: [capitals/dogwood/policy, script]
steps: [{do: pledge, by: dogwood}]

facts:
  - "day 1: Cedar pledges “Troops for a force”"
  - "day 2: Links cut: Alder - Dogwood"
  - "day 3: Cedar takes back its pledge of “Troops for a force”"
  - "day 4: Dogwood pledges “Troops for a force” (by its policy) (forwarded by Beech)"

questions:
  - id: copy
    ask: How many pledges does Dogwood find in its own copy of the record on day 4?
    answer: "3"
    points: 2
    why: The leader sends the record to each node, and this link is cut. So Dogwood still sees the pledges of day 1.
    feedback:
      "1": This is what the leader's record says. But the leader cannot reach Dogwood since day 2.
      "*": Dogwood's node has received nothing since day 2. What was in the record then?
  - id: does
    ask: What does Dogwood do on day 4?
    options:
      - {is: pledges, says: "it pledges troops"}
      - {is: waits, says: "it waits, since its copy is old"}
      - {is: nothing, says: "it does nothing, since only Alder has pledged"}
    answer: pledges
    points: 2
    why: Its copy shows three pledges. Nothing in the copy says that it is old.
    feedback:
      waits: How could Dogwood know that its copy is old? If nobody made a move, the copy would look the same.
      nothing: Dogwood does not know this. It reads its own copy, and this has three pledges.
  - id: fresh
    ask: Dogwood wants to read what is true now. Who can answer this for certain?
    options:
      - {is: own, says: its own node}
      - {is: any, says: any node that it can reach}
      - {is: leader, says: "the leader, after it has asked a majority whether it still leads"}
    answer: leader
    points: 4
    why: A leader that a majority has just confirmed has every recorded move. But the answer can be old again when Dogwood uses it.
    feedback:
      own: Its own copy can be old, and Dogwood cannot see this.
      any: The copy of another node can be old too.

checks:
  - id: alone
    text: Dogwood's pledge does not count while fewer than three others have pledged
    points: 6
    seeds: 2
    runs: # as it is; with each pair of the others; with three, of which one takes its pledge back
      - say: stale
      - add: [{at: 5d, pledge: force, by: [beech]}]
      - add: [{at: 5d, pledge: force, by: [cedar]}]
      - add: [{at: 5d, pledge: force, by: [elm]}]
      - add: [{at: 5d, unpledge: force, by: alder}, {at: 5d, pledge: force, by: [beech, cedar]}]
      - add: [{at: 5d, unpledge: force, by: alder}, {at: 5d, pledge: force, by: [beech, elm]}]
      - add: [{at: 5d, unpledge: force, by: alder}, {at: 5d, pledge: force, by: [cedar, elm]}]
      - add: [{at: 5d, pledge: force, by: [beech, cedar]}, {at: 9d23h, unpledge: force, by: beech}]
        say: taken-back
    expect: [{pledged: force, by: dogwood, not: true}]
    say: two-others
  - id: joins
    after: alone
    text: It counts when three others have pledged, although the link is cut
    points: 6
    seeds: 2
    runs: # with any three of the others, and with all four
      - add: [{at: 5d, pledge: force, by: [beech, cedar]}]
      - add: [{at: 5d, pledge: force, by: [beech, elm]}]
      - add: [{at: 5d, pledge: force, by: [cedar, elm]}]
      - add: [{at: 5d, unpledge: force, by: alder}, {at: 5d, pledge: force, by: [beech, cedar, elm]}]
      - add: [{at: 5d, pledge: force, by: [beech, cedar, elm]}]
    expect: [{pledged: force, by: dogwood}]
    say: never

feedback:
  other-steps: >-
    Your script does this: {step}. Change only what Dogwood does. The link stays cut, and the others do the same as before.
  stale: >-
    Dogwood pledged, and its pledge still counts at the end. But of the others only Alder has a pledge. What Dogwood has read can be
    old, or can change later. So let the record check the condition: a pledge can have an "if".
  two-others: >-
    After day 6 the pledges of {pledged} count. So Dogwood's pledge counts, but only two others have pledged. The condition must count
    the pledges of any capitals, and it counts Dogwood's own pledge too.
  taken-back: >-
    Three others had pledged, but on day 11 Beech took its pledge back, and Dogwood's pledge still counts. "when" only delays a move. A
    condition under "if" is checked again after every move.
  never: >-
    After day 6 the pledges of {pledged} count. So at least three others have pledged, but Dogwood's pledge does not count.

hints:
  - Run it, and compare day 3 with day 4. Why does Dogwood pledge?
  - Dogwood cannot know whether its copy is old. But a move can have a condition, and this is checked in the record.
  - "Take out Dogwood's policy. Add {at: 3d, pledge: force, by: dogwood, if: {pledged: {force: {by_at_least: N}}}}. N counts Dogwood too."

wrong:
  - {name: sees-the-truth, answers: {copy: "1"}, feedback: copy=1, note: 1}
  - {name: sees-two, answers: {copy: "2"}, feedback: copy=2}
  - {name: knows-it-is-old, answers: {does: waits}, feedback: does=waits}
  - {name: asks-anybody, answers: {fresh: any}, feedback: fresh=any}
  - {name: unchanged, feedback: stale}
  - {name: waits-longer, feedback: stale, note: 3}
  - {name: as-soon-as, feedback: stale}
  - {name: counts-itself, feedback: two-others}
  - {name: no-pledge, feedback: never}
  - {name: heals, feedback: other-steps}
  - {name: if-cedar, feedback: two-others}
  - {name: if-these-three, feedback: never}
  - {name: waits-for-three, feedback: taken-back, note: 4}
