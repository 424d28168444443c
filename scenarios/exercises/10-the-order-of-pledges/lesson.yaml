title: The order of pledges
teaches: when capitals wait for each other, whom should you ask first?
minutes: 35
courses: [negotiation]
edit: force.yaml
change: the order in which Beech, Maple and Willow pledge
parts: [script]
steps:
  - {do: pledge, at: 1d, by: [beech, maple, willow], if: false, most: 1}
  - {do: pledge, at: 6d, by: [beech, maple, willow], if: false, most: 1}
  - {do: pledge, at: 11d, by: [beech, maple, willow], if: false, most: 1}

facts:
  - "day 2: Juniper leaves the talks"
  - "day 7: Maple pledges"
  - "day 12: Rowan leaves the talks"

questions:
  - id: beech-first
    ask: Alder visits Beech first, as in the file. How many capitals have pledged by day 6, including Alder?
    answer: "5"
    points: 2
    why: After Alder and Beech, Aspen pledges, then Linden, then Hazel. Elder is waiting for Maple, and Juniper has left.
    feedback:
      "2": The pledges of Alder and Beech are enough for Aspen. Each new pledge can bring another.
      "6": Five pledges would be enough for Juniper. But what did Juniper do when Beech pledged?
      "*": Start with Alder and Beech. Go through the table again after each new pledge, and skip any capital that has left.
  - id: maple-first
    ask: Suppose that Alder visits Maple first. How many capitals have pledged by day 6, including Alder?
    answer: "7"
    points: 2
    why: After Alder and Maple, Aspen pledges. Elder, Linden, Hazel and Juniper follow. Rowan is waiting for Beech.
    feedback:
      "2": The pledges of Alder and Maple are enough for Aspen. Each new pledge can bring another.
      "5": This time Maple has pledged, and Beech has not. What does that change for Elder and Juniper?
      "*": Start with Alder and Maple. Go through the table again after each new pledge.
  - id: leaves
    ask: Suppose that Alder visits Maple on day 2 and Willow on day 7. Does the force have a pledge from Linden on day 8?
    options:
      - {is: stands, says: "yes, a pledge from Linden stands"}
      - {is: gone, says: "no, Linden is gone and no pledge from it counts"}
    answer: stands
    points: 4
    why: Linden pledges by day 3, and leaves on day 7. Leaving the talks does not revoke a pledge.
    feedback:
      gone: Linden has the three pledges that it waits for long before day 7. Does it ever revoke its own?

checks:
  - id: tipped
    text: By day 18 ten capitals have pledged, and the force exists
    points: 12
    expect: [{plan: force, agreement: in-force}]
    mistakes:
      - {if: [{recorded: leave, by: juniper}, {pledged: force, by: juniper, not: true}], say: after-beech}
      - {if: [{recorded: leave, by: linden}, {pledged: force, by: linden, not: true}], say: after-willow}
      - {if: [{recorded: leave, by: rowan}, {pledged: force, by: rowan, not: true}], say: after-willow}
    say: not-enough

feedback:
  other-steps: >-
    This step is not allowed: {step}. Beech, Maple and Willow are each visited once, on days 2, 7 and 12. Change only their order.
  after-beech: >-
    On {day} Beech's pledge made {by} leave without having pledged. The force ends with {pledges} of the ten pledges. Who must
    pledge before Beech?
  after-willow: >-
    On {day} Willow's pledge made {by} leave without having pledged. The force ends with {pledges} of the ten pledges. Who must
    pledge before Willow?
  not-enough: >-
    On day 18 the force has {pledges} of the ten pledges. Pledged so far: {pledged}.

hints:
  - The force needs everybody except Spruce, so nobody may leave before pledging.
  - Juniper must pledge before Beech. Linden and Rowan must pledge before Willow.
  - Rowan waits for Beech, so Beech comes before Willow. Which visit gets Juniper its five pledges before that?

wrong:
  - {name: only-two, answers: {beech-first: "2"}, feedback: beech-first=2}
  - {name: juniper-too, answers: {beech-first: "6"}, feedback: beech-first=6}
  - {name: four, answers: {beech-first: "4"}, feedback: beech-first=4}
  - {name: maple-alone, answers: {maple-first: "2"}, feedback: maple-first=2}
  - {name: without-juniper, answers: {maple-first: "5"}, feedback: maple-first=5}
  - {name: takes-it-along, answers: {leaves: gone}, feedback: leaves=gone, note: 2}
  - {name: beech-maple-willow, feedback: after-beech, note: 1}
  - {name: beech-willow-maple, feedback: after-beech, note: 3}
  - {name: willow-maple-beech, feedback: after-willow}
  - {name: willow-beech-maple, feedback: after-beech}
  - {name: maple-willow-beech, feedback: after-willow}
  - {name: all-on-one-day, feedback: other-steps}
  - {name: spruce, feedback: other-steps}
  - {name: only-maple, feedback: not-enough}
