format: 2
capitals: [a, b, c, d, e]
procedure:
  stages:
    - {members: [a, b], rule: unanimous, window: 5d}
    - {members: [c, d], rule: unanimous, window: 5d, silence: consent}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: 0h, propose: truce, by: a}
  - {at: 12h, crash: b, for: 2d}
  - {at: 1d, consent: truce, by: b}
  - {at: 2d, object: truce, version: 1, by: c}
