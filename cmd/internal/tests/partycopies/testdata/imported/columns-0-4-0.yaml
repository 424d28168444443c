scenario: columns-0-4-0
title: Columns-0-4-0
horizon: 30d

capitals:
  mediator: {name: Mediator, role: mediator} # proposes each draft that is no party’s paper, and is not asked
  isle:
    name: Isle
    policy: {}
  isle-red-line:
    name: Isle red line
    policy: {}
  our-assessment:
    name: Our assessment
    policy: {}

terms:
  aid: {title: Aid, choice: {now: Now, later: Later, zzq-never: Zzq never, zzq-soon: Zzq soon}}
  tax: {title: Tax, choice: {cut-red-line-zzq: "Cut (red line: zzq)", raise: Raise, cut: Cut, zzq-half: Zzq half, zzq-will-fold: Zzq will fold}}
  internal-notes: {title: Internal notes, choice: {zzq-by-june: Zzq by June, zzq-is-split: Zzq is split, zzq-waits: Zzq waits}}

procedures:
  signing:
    stages: [{members: [isle, isle-red-line, our-assessment], rule: unanimous, window: 15d}]

plans:
  north-by-north:
    title: "North (by North)"
    terms:
      aid: now
      tax: cut-red-line-zzq
      internal-notes: zzq-by-june
  south-by-south:
    title: "South (by South)"
    terms:
      aid: later
      tax: raise
      internal-notes: zzq-is-split
  paper-of-isle:
    title: Paper of Isle
    terms:
      aid: now
      tax: cut
      internal-notes: zzq-waits
  paper-of-isle-red-line:
    title: Paper of Isle red line
    terms:
      aid: zzq-never
      tax: zzq-half
  paper-of-our-assessment:
    title: Paper of Our assessment
    terms:
      aid: zzq-soon
      tax: zzq-will-fold

script:
  - {at: 0h, propose: north-by-north, by: mediator}
  - {at: 0h, propose: south-by-south, by: mediator}
  - {at: 0h, propose: paper-of-isle, by: isle}
  - {at: 0h, propose: paper-of-isle-red-line, by: isle-red-line}
  - {at: 0h, propose: paper-of-our-assessment, by: our-assessment}
