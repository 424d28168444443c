scenario: untabled-option-leaks
title: Untabled-option-leaks
horizon: 30d

capitals:
  mediator: {name: Mediator, role: mediator}
  north:
    name: North
    scores:
      the-island: {stays-with-north: 10, leased-to-south-for-99-years-north-s: 2}
    walk_away: 2
    policy: {}
  south:
    name: South
    scores:
      the-island: {stays-with-north: 0, leased-to-south-for-99-years-north-s: 8}
    walk_away: 5
    policy: {}

terms:
  the-island: {title: 1. The island, choice: {stays-with-north: Stays with North, leased-to-south-for-99-years-north-s: "Leased to South for 99 years (North's private fallback)"}}

procedures:
  signing:
    stages: [{members: [north, south], rule: unanimous, window: 15d}]

plans:
  draft:
    title: Draft
    terms:
      the-island: stays-with-north

script:
  - {at: 0h, propose: draft, by: mediator}
