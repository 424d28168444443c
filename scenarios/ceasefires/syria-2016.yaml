format: 2
scenario: syria-2016
title: "Syria 2016: a cessation of hostilities with a noon deadline to join"
about: |
  Does a violation count if two co-chairs must agree on it? The scenario assumes that one committee speaks for all armed
  opposition groups, and that no violation is established during the simulated days.

  Moscow and Washington write the terms and ask all sides to accept by noon on 26 February 2016. The cessation begins at
  midnight. They co-chair the task force that reviews violations, and both must agree that one occurred. A party that breaks the
  terms loses their protection, but the cessation itself continues.
sources:
  - Joint statement of 22 February 2016 on the cessation of hostilities in Syria, with its annex
  - Security Council resolution 2268 of 26 February 2016
start: 2016-02-22
horizon: 20d
capitals:
  moscow: {role: guarantor}
  washington: {role: guarantor}
  damascus: {role: belligerent}
  opposition: {name: High Negotiations Committee, role: belligerent}
procedures:
  acceptance:
    stages: [{members: [damascus, opposition], rule: unanimous, window: 2016-02-26T10:00:00Z}]
plans:
  cessation:
    title: The cessation of hostilities
    starts: 2016-02-26T22:00:00Z
    verified_by: [moscow, washington]
    excludes_after: 1
script:
  - {at: 1h, propose: cessation, by: moscow}
  - {at: 1d, consent: cessation, by: damascus}
  - {at: 2016-02-26T08:00:00Z, consent: cessation, by: opposition}
  - {at: 2016-02-28, report: air strikes, of: cessation, against: damascus, by: opposition}
  - {at: 2016-02-28, report: shelling, of: cessation, against: opposition, by: damascus}
  - {at: 2016-02-29, confirm: air strikes, by: washington}
  - {at: 2016-02-29, confirm: shelling, by: moscow}
expect:
  - {plan: cessation, agreement: awaiting, at: 2016-02-26T12:00:00Z}
  - {plan: cessation, agreement: in-force, at: 2016-02-27}
  - {violated: cessation, not: true}
  - {bound: [damascus, opposition], to: cessation}
  - {plan: cessation, agreement: in-force}
