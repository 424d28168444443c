format: 2
scenario: the-pass
title: A ceasefire that somebody can break
about: |
  Coast and Forest end a war. Ridge, an armed group that lives from tolls on a mountain road, cannot stop the agreement,
  but it can break it. Nothing here happened: the parties and their points are made up for an exercise.

  The first ceasefire leaves Ridge nothing, and it shoots until the ceasefire is over. The second one gives it half of the
  tolls. That costs the two states a few points, and it holds.
brief: |
  Coast and Forest have fought for three years. Both want to stop. Between them is a mountain pass. Ridge, an armed group,
  holds it and takes tolls from every truck. Lake, a small state, offers to send monitors.

  Coast, Forest and Lake must accept the text. Ridge can say no, but that does not stop it. After two attacks that the
  monitors confirm, the ceasefire is over.
sources:
  - Nobody's figures. That those who are left out can break a peace is a subject of research since Stedman, "Spoiler
    Problems in Peace Processes" (International Security 22, 1997).
start: 2025-06-02T09:00:00Z
horizon: 40d

capitals:
  coast:
    role: belligerent
    brief: |
      You need the road over the pass for your trade, so tolls hurt you. You want a wide empty zone, because your army is
      smaller. You trust the monitors of Lake.
    scores:
      watch: {both: 5, drones: 15, lake: 25}
      zone: {"0": 0, "10": 20, "20": 30}
      tolls: {stop: 30, half: 20, keep: 0}
      length: {30d: 0, 90d: 10, 180d: 15}
    walk_away: 55
    policy: {replies_in: 6h..24h}
  forest:
    role: belligerent
    brief: |
      Your villages are close to the line, and a wide empty zone would take their fields. You do not want foreign soldiers
      on your land, but drones are fine. Tolls matter less to you. You want to see soon if Coast keeps its word.
    scores:
      watch: {both: 20, drones: 25, lake: 10}
      zone: {"0": 30, "10": 22, "20": 0}
      tolls: {stop: 15, half: 12, keep: 5}
      length: {30d: 30, 90d: 25, 180d: 10}
    walk_away: 60
    policy: {replies_in: 6h..24h}
  lake:
    role: mediator
    brief: |
      You have promised your people that no monitor dies. So never accept a text without an empty zone. Monitors on the
      ground see most, and drones are cheaper. A long ceasefire gives time for peace talks.

      When the text is signed, it is you who says if an attack happened.
    scores:
      watch: {both: 0, drones: 30, lake: 35}
      zone: {"0": 0, "10": 25, "20": 30}
      tolls: {stop: 5, half: 10, keep: 5}
      length: {30d: 5, 90d: 20, 180d: 25}
    walk_away: 50
    policy: {replies_in: 6h..24h, needs: [{zone: ">= 10"}]}
  ridge:
    role: belligerent
    brief: |
      The tolls feed your families. If they stop, you have nothing to lose, and you will shoot. Half of the tolls is enough
      for peace. Monitors on the ground would count your weapons; drones see less.

      Your no does not stop the text. So talk to the others before they sign, and tell them your price.
    scores:
      watch: {both: 20, drones: 15, lake: 0}
      zone: {"0": 10, "10": 10, "20": 5}
      tolls: {stop: 0, half: 45, keep: 60}
      length: {30d: 10, 90d: 10, 180d: 10}
    walk_away: 50
    policy: {replies_in: 6h..24h}

terms:
  watch:  {choice: {both: Both armies, drones: Drones, lake: Lake}, title: Who watches}
  zone:   {quantity: 0..20, step: 10, unit: km, title: Empty zone}
  tolls:  {choice: {stop: No tolls, half: Half, keep: All}, title: Tolls for Ridge}
  length: {duration: [30d, 90d, 180d], title: How long}

procedures:
  ceasefire:
    binds: [coast, forest, ridge]
    stages:
      - {name: ceasefire, members: [coast, forest, lake, ridge], rule: {consent_of: [coast, forest, lake]}, window: 10d}

plans:
  ceasefire:
    title: The ceasefire
    terms: {watch: lake, zone: 20, tolls: stop, length: 180d}
    lasts: length
    verified_by: lake
    collapses_after: 2
  wider:
    title: The second ceasefire
    terms: {watch: drones, zone: 10, tolls: half, length: 90d}
    lasts: length
    verified_by: lake
    collapses_after: 2

script:
  # Coast asks for all that it wants. Lake's text is one that Forest can accept. Ridge says no, and it passes.
  - {at: 0h, propose: ceasefire, by: coast}
  - {at: 1d, amend: ceasefire, set: {watch: drones, zone: 10, length: 90d}, by: lake}
  - {at: 4d, report: shots at a truck, of: ceasefire, against: ridge, by: coast}
  - {at: 5d, confirm: shots at a truck, by: lake}
  - {at: 7d, report: a mine on the road, of: ceasefire, against: ridge, by: forest}
  - {at: 8d, confirm: a mine on the road, by: lake}
  # Now they ask Ridge, too.
  - {at: 12d, propose: wider, by: lake}

expect:
  - {plan: ceasefire, version: 1, outcome: open, blocked_by: forest, at: 23h}
  - {plan: ceasefire, agreement: in-force, at: 3d}
  - {plan: ceasefire, agreement: collapsed}
  - {violated: ceasefire, by: ridge, times: 2, at: 9d}
  - {plan: wider, agreement: in-force}
  - {recorded: consent, by: ridge, plan: wider}

talk: 40m
news:
  - {left: 20m, text: Trucks wait on both sides of the pass. Food becomes expensive.}
  - {left: 12m, text: A trader offers you weapons if the war goes on., to: ridge}
  - {left: 8m, text: Shots at the pass last night. Nobody knows who fired.}
questions:
  - Would Ridge keep your ceasefire? What did it ask for, and who listened?
  - Is it right to pay somebody for not shooting? What would it cost not to pay?
  - Who should say if the ceasefire was broken? What if the monitors see nothing?
