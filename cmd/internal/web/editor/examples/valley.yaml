format: 2
scenario: valley
title: A truce in the valley
about: |
  Highland and Lowland have fought over a valley, and Coast would pay for a truce. This is fiction: the parties
  and their points are made up and do not represent anyone.

  Highland's plan gives Lowland too few points, so Lowland objects. One change can make all three accept.
basis: The parties are made up.
start: 2026-03-02
horizon: 20d

capitals:
  highland:
    role: belligerent
    scores:
      monitors: {nobody: 5, un: 15, coast: 20}
      zone: {"0": 30, "5": 27, "10": 15, "15": 0}
      road: {closed: 0, aid: 15, open: 25}
      length: {90d: 10, 180d: 20, 360d: 25}
    walk_away: 60
    policy: {replies_in: 1d}
  lowland:
    role: belligerent
    scores:
      monitors: {nobody: 0, un: 25, coast: 10}
      zone: {"0": 0, "5": 10, "10": 25, "15": 30}
      road: {closed: 25, aid: 20, open: 5}
      length: {90d: 20, 180d: 10, 360d: 5}
    walk_away: 58
    policy: {replies_in: 2d, red_lines: [{monitors: coast}]}
  coast:
    role: guarantor
    scores:
      monitors: {nobody: 0, un: 20, coast: 30}
      zone: {"0": 0, "5": 10, "10": 15, "15": 15}
      road: {closed: 0, aid: 20, open: 35}
      length: {90d: 0, 180d: 15, 360d: 20}
    walk_away: 65
    policy: {replies_in: 6h, needs: [{length: [180d, 360d]}]}

terms:
  monitors: {title: Who watches the truce, choice: {nobody: Nobody, un: The UN, coast: Coast}}
  zone: {title: Zone without guns, quantity: 0..15, step: 5, unit: km}
  road: {title: The valley road, choice: {closed: Closed, aid: Aid only, open: Open to all}}
  length: {title: Duration, duration: [90d, 180d, 360d]}

procedures:
  signing:
    stages: [{rule: unanimous, window: 15d}]

plans:
  truce:
    title: Highland's plan
    terms: {monitors: un, zone: 5, road: open, length: 360d}
    lasts: length

script:
  - {at: 0h, propose: truce, by: highland}
