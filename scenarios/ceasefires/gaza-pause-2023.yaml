format: 2
scenario: gaza-pause-2023
title: "Gaza 2023: a four-day humanitarian pause, renewed twice"
about: |
  The pause begins on 24 November 2023. It is renewed for two days, then for one day, each time shortly before its end.
  On the eighth day nobody renews it. The mediators pass messages, and cannot extend it by themselves. Hypothetical: the
  two parties alone decide.
sources:
  - Statements of the mediators in Doha, 22, 27 and 30 November and 1 December 2023
start: 2023-11-22
horizon: 12d
capitals:
  israel: {role: belligerent}
  hamas: {role: belligerent}
  doha: {role: mediator}
groups: {parties: [israel, hamas]}
procedures:
  mediation: {stages: [{members: parties, rule: unanimous}]}
plans:
  pause: {title: The pause, starts: 2023-11-24T05:00:00Z, lasts: 4d}
script:
  - {at: 1h, propose: pause, by: doha}
  - {at: 2h, consent: pause, by: parties}
  - {at: 2023-11-27T16:00:00Z, extend: pause, for: 2d, by: parties}
  - {at: 2023-11-30T04:50:00Z, extend: pause, for: 1d, by: parties}
expect:
  - {plan: pause, agreement: awaiting, at: 1d}
  - {plan: pause, agreement: in-force, at: 2023-11-29}
  - {plan: pause, agreement: in-force, at: 2023-12-01T04:00:00Z}
  - {plan: pause, agreement: expired}
