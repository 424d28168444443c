title: The order of pledges
teaches: each pledge can bring more pledges, so it matters whom you ask first
minutes: 35
courses: [negotiation]
edit: force.yaml
change: who is visited on days 2, 7 and 12, that is, the order of the three pledges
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
    ask: >-
      Beech is visited first, as in the file. How many capitals have pledged on day 6? Count Alder too.
    answer: "5"
    points: 2
    why: Alder and Beech are two, so Aspen pledges. Then Linden pledges (3), and Hazel (4). Elder waits for Maple, and Juniper has left.
    feedback:
      "2": "Alder and Beech are two, and Aspen pledges at two. Go on: each new pledge can bring the next one."
      "6": Juniper would pledge at five. But Beech pledged before Juniper, so Juniper has left.
      "*": "Alder and Beech are two. Go through the list several times. Who pledges at two, at three, at four? Who has left?"
  - id: maple-first
    ask: How many capitals have pledged on day 6 if Maple is visited first?
    answer: "7"
    points: 2
    why: Alder and Maple are two. Then Aspen pledges, then Elder and Linden, then Hazel and Juniper. This makes seven.
    feedback:
      "2": "Alder and Maple are two, and Aspen pledges at two. Go on from there."
      "5": "Juniper pledges at five, because Beech has not pledged yet."
      "*": "Alder and Maple are two. Who pledges at two? Who pledges at three, if Maple has pledged? Who at four, and at five?"
  - id: leaves
    ask: >-
      Linden has pledged. Then Willow pledges, and Linden leaves the talks. What happens to Linden's pledge?
    options:
      - {is: stands, says: it still counts}
      - {is: gone, says: it ends when Linden leaves}
    answer: stands
    points: 4
    why: A capital that leaves loses its consents and objections to open plans. But its pledges and vetoes stay until it takes them back.
    feedback:
      gone: A pledge ends only when the capital takes it back (unpledge). A capital that has left can make no more moves.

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
    Your script does this: {step}. Beech, Maple and Willow are each visited once, on days 2, 7 and 12. Change only their order.
  after-beech: >-
    On {day} {by} left for good, because Beech had pledged first. At the end the number of pledges is {pledges}, not ten. Who must pledge
    before Beech?
  after-willow: >-
    On {day} {by} left for good, because Willow had pledged first. At the end the number of pledges is {pledges}, not ten. Who must pledge
    before Willow?
  not-enough: >-
    On day 18 the number of pledges is {pledges}, not ten. These have pledged: {pledged}.

hints:
  - For each capital, write down how many pledges it waits for, and before whom it must pledge.
  - Juniper must pledge before Beech. Linden and Rowan must pledge before Willow.
  - Rowan waits for Beech and for seven pledges. So Beech comes before Willow. Somebody else must come before Beech.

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
