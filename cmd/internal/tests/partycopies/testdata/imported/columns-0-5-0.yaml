scenario: columns-0-5-0
title: Columns-0-5-0
horizon: 30d

capitals:
  mediator: {name: Mediator, role: mediator} # proposes each draft that is no party’s paper, and is not asked
  north:
    name: North
    policy: {}
  south:
    name: South
    policy: {}
  isle:
    name: Isle
    policy: {}

terms:
  aid: {title: Aid, choice: {now: Now, later: Later}}
  tax: {title: Tax, choice: {cut-red-line-zzq: "Cut (red line: zzq)", raise: Raise, cut: Cut}}
  internal-notes: {title: Internal notes, choice: {zzq-by-june: Zzq by June, zzq-is-split: Zzq is split, zzq-waits: Zzq waits}}

procedures:
  signing:
    stages: [{members: [north, south, isle], rule: unanimous, window: 15d}]

plans:
  paper-of-north:
    title: Paper of North
    terms:
      aid: now
      tax: cut-red-line-zzq
      internal-notes: zzq-by-june
  paper-of-south:
    title: Paper of South
    terms:
      aid: later
      tax: raise
      internal-notes: zzq-is-split
  paper-of-isle:
    title: Position of Isle
    working: true
    terms:
      aid: now
      tax: cut
      internal-notes: zzq-waits

script:
  - {at: 0h, propose: paper-of-north, by: north}
  - {at: 0h, propose: paper-of-south, by: south}
  - {at: 0h, propose: paper-of-isle, by: isle}
