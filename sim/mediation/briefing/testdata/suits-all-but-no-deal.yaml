scenario: suits-all-but-no-deal
title: Suits-all-but-no-deal
horizon: 30d

capitals:
  mediator: {name: Mediator, role: mediator}
  north:
    name: North
    scores:
      weapons: {destroyed: 10, stored: 6, left-to-later-talks: 0}
      government: {a-board: 2, elected: 0}
    walk_away: 6
    policy: {}
  south:
    name: South
    scores:
      weapons: {destroyed: 0, stored: 2, left-to-later-talks: 5}
      government: {a-board: 0, elected: 5}
    walk_away: 6
    policy:
      red_lines:
        - {weapons: destroyed}

terms:
  weapons: {title: 1. Weapons, choice: {destroyed: Destroyed, stored: Stored, left-to-later-talks: Left to later talks}}
  government: {title: 2. Government, choice: {a-board: A board, elected: Elected}}

procedures:
  signing:
    stages: [{members: [north, south], rule: unanimous, window: 15d}]

plans:
  draft:
    title: Draft
    terms:
      weapons: destroyed
      government: a-board

script:
  - {at: 0h, propose: draft, by: mediator}
