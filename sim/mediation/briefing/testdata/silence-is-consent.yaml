scenario: silence-is-consent
title: Silence-is-consent
horizon: 30d

capitals:
  mediator: {name: Mediator, role: mediator}
  north:
    name: North
    policy:
      needs:
        - {foreign-troops: banned}
  south:
    name: South
    policy: {}

terms:
  foreign-troops: {title: 1. Foreign troops, choice: {banned: Banned, allowed: Allowed}}

procedures:
  signing:
    stages: [{members: [north, south], rule: unanimous, window: 15d}]

plans:
  north-s-paper:
    title: "North's paper"
    terms:
      foreign-troops: banned
  south-s-paper:
    title: "South's paper"
    terms:
      foreign-troops: allowed

script:
  - {at: 0h, propose: north-s-paper, by: mediator}
  - {at: 0h, propose: south-s-paper, by: mediator}
