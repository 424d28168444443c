format: 2
capitals: [a, b, c, d, e]
procedure: {stages: [{members: [a, b], rule: unanimous, window: 4d}, {members: [a, c], rule: unanimous, window: 4d, silence: consent}]}
plans: {p: {terms: {x: 1 km}}, q: {terms: {x: 1 km}}}
script:
  - {at: 0h, propose: p, by: a}
  - {at: 1h, crash: e}
  - {at: 2h, amend: p, set: {x: 2 km}, by: e}
  - {at: 3h, consent: p, by: [a, b]}
  - {at: 5h, veto: p, version: 1, by: a}
