title: Read, then decide
teaches: when is it safe to act on what a node tells you?
minutes: 35
courses: [systems]
edit: copy.yaml
moment: 3d
change: Dogwood's policy, and steps in which Dogwood pledges
parts: [capitals/dogwood/policy, script]
steps: [{do: pledge, by: dogwood}]

facts:
  - "day 1: Cedar pledges “Troops for a force”"
  - "day 2: Fault: cut links Alder - Dogwood"
  - "day 3: Cedar withdraws its pledge of “Troops for a force”"
  - "day 4: Dogwood pledges “Troops for a force” (forwarded by Beech) (automatic)"

questions:
  - id: copy
    ask: On day 4, how many pledges does Dogwood's node report?
    answer: "3"
    points: 2
    why: Only the leader sends entries, and its link to Dogwood is cut. Dogwood's node still has the three pledges of day 1.
    feedback:
      "1": That is the leader's count. But no entry has reached Dogwood's node since day 2.
      "*": Dogwood's node has received no entry since day 2. How many pledges were there then?
  - id: does
    ask: What does Dogwood do on day 4?
    options:
      - {is: pledges, says: "it pledges troops"}
      - {is: waits, says: "it waits until its link to Alder works"}
      - {is: nothing, says: "it decides not to pledge"}
    answer: pledges
    points: 2
    why: >-
      Its node reports three pledges, and nothing in that response shows that it is stale. Beech forwards the pledge to the
      leader.
    feedback:
      waits: The policy looks only at the number of pledges, and another node can forward Dogwood's move to the leader.
      nothing: Dogwood has not heard that two pledges were taken back. Its node still reports three.
  - id: fresh
    ask: Dogwood could ask any node. Whose response is certain to include every move that was committed before it asked?
    options:
      - {is: own, says: "its own node's, once it has applied every entry in its log, and a majority has confirmed its term since the request"}
      - {is: any, says: "any follower's, once it has applied an entry of its own term, and the leader has sent it a heartbeat since the request"}
      - {is: leader, says: "the leader's, once it has committed an entry of its own term, and a majority has confirmed it since the request"}
    answer: leader
    points: 4
    why: >-
      Section 8 of the paper requires both. A new leader has every committed entry, but does not know which ones are committed
      until it commits an entry of its own term, such as a no-op. And after the request arrives, it must exchange heartbeats with
      a majority, because another leader may have replaced it. Even then, its response can be stale by the time Dogwood uses it.
    feedback:
      own: A node can be in the current term and still lack committed entries, as Dogwood's does. Its copy is then stale.
      any: The leader can commit a move without this follower, and a heartbeat carries no entries. So its copy can be stale too.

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
    This step is not allowed: {step}. Change only what Dogwood does. The link stays cut, and the others do the same as before.
  stale: >-
    Dogwood's pledge counts at the end of the run, although Alder is the only other capital with a pledge. Whatever Dogwood reads
    before it pledges can be stale, or can change later. Every pledge that it makes needs a condition in the log that requires
    three others.
  two-others: >-
    After day 6 the pledges of {pledged} count. So Dogwood takes part with only two others. It must require any three others.
    Under "if", by_at_least includes Dogwood's own pledge.
  taken-back: >-
    Three others had pledged, but on day 11 Beech took its pledge back, and Dogwood's pledge still counts. Only a condition under
    "if" is checked again after every move. A policy or a "when" just decides when the pledge is sent.
  never: >-
    After day 6 the pledges of {pledged} count. So at least three others have pledged, but Dogwood's pledge does not count.

hints:
  - Run the file, and compare day 3 with day 4. Why does Dogwood pledge?
  - Any response can be stale by the time Dogwood acts on it. Which kind of condition can the nodes check again later?
  - "Leave only dogwood: on Dogwood's line, and add a step with if. For by_at_least, count three others plus Dogwood."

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
