format: 2
scenario: the-dam
title: Two states, one river and one number
about: |
  Upland has built a dam, and Delta needs the water below it. They bargain over one number. Nothing here happened: the
  states and their points are made up for an exercise.

  Delta asks for much, Upland offers little, and they meet between the two. Watch who moves first, and how far.
brief: |
  A river flows from Upland to Delta. Upland has built a dam. In summer there is not enough water for both.

  You agree on one number: how much of the river flows through the dam to Delta in summer.
sources:
  - Nobody's figures. The form is that of a first exercise in bargaining, as many courses use it.
start: 2025-06-02T09:00:00Z
horizon: 10d

capitals:
  upland:
    role: belligerent
    brief: |
      The dam makes electricity for your cities. The less water you let through, the more you can sell in winter.

      But you need the road through Delta to the sea, and without an agreement Delta closes it. So an agreement that is
      worth 45 points is better than none.
    scores: {water: {"20": 100, "30": 90, "40": 78, "50": 62, "60": 45, "70": 22, "80": 0}}
    walk_away: 45
    policy: {replies_in: 2h..12h}
  delta:
    role: belligerent
    brief: |
      Your farmers need the river. The more water comes through the dam, the better the harvest.

      Without an agreement you must buy water from far away, and that is expensive. So an agreement that is worth 40
      points is better than none.
    scores: {water: {"20": 0, "30": 20, "40": 40, "50": 60, "60": 78, "70": 90, "80": 100}}
    walk_away: 40
    policy: {replies_in: 2h..12h}

terms:
  water: {quantity: 20..80, step: 10, unit: percent, title: Water for Delta}

procedures:
  treaty:
    stages: [{name: treaty, members: [upland, delta], rule: unanimous, window: 8d}]

plans:
  river: {title: The river treaty, terms: {water: 70}}

script:
  - {at: 0h, propose: river, by: delta}
  - {at: 2d, amend: river, set: {water: 30}, by: upland}
  - {at: 4d, amend: river, set: {water: 50}, by: delta}

expect:
  - {plan: river, version: 1, outcome: open, blocked_by: upland, at: 1d}
  - {plan: river, version: 2, outcome: open, blocked_by: delta, at: 3d}
  - {plan: river, outcome: adopted, version: 3, within: 5d}

talk: 10m
news:
  - {left: 5m, text: It has not rained for three weeks. Newspapers on both sides ask when you will agree.}
questions:
  - Who named the first number? How far is the last number from it?
  - What did you learn about the limit of the other side, and how?
  - Suppose that one room agrees on 40 percent and another on 60. Is one of them unfair?
