scenario: columns-0-7-0
title: Columns-0-7-0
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

procedures:
  signing:
    stages: [{members: [north, south, isle], rule: unanimous, window: 15d}]

plans:
  paper-of-north:
    title: Paper of North
    terms:
      aid: now
      tax: cut-red-line-zzq
  paper-of-south:
    title: Paper of South
    terms:
      aid: later
      tax: raise
  paper-of-isle:
    title: Position of Isle
    working: true
    terms:
      aid: now
      tax: cut

script:
  - {at: 0h, propose: paper-of-north, by: north}
  - {at: 0h, propose: paper-of-south, by: south}
  - {at: 0h, propose: paper-of-isle, by: isle}

unread: # the briefing quotes these words, and nothing is computed from them
  - {party: north, heading: Internal notes, words: Zzq by June}
  - {party: south, heading: Internal notes, words: Zzq is split}
  - {party: isle, heading: Internal notes, words: Zzq waits}
  - {party: isle, term: aid, heading: Red line, words: Zzq never}
  - {party: north, term: tax, heading: Position, words: "Cut (red line: zzq)"}
  - {party: isle, term: tax, heading: Red line, words: Zzq half}
  - {term: aid, heading: Our assessment, words: Zzq soon}
  - {term: tax, heading: Our assessment, words: Zzq will fold}
