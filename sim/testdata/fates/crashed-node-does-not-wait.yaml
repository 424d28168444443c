format: 2
capitals: [a, b, c, d, e]
procedure: {members: [a, b], rule: unanimous, window: 4d}
plans: {p: {terms: {x: 1 km}}, q: {terms: {x: 1 km}}}
script:
  - {at: 0h, propose: p, by: a}
  - {at: 1h, crash: b, for: 2d}
  - {at: 1d, amend: p, set: {x: 7 km}, by: a}
  - {at: 2d, consent: p, by: b, waits: false}
