format: 2
capitals: [a, b, c, d, e]
procedure: {members: [a, b], rule: unanimous, window: 4d}
plans: {p: {terms: {x: 1 km}}, q: {terms: {x: 1 km}}}
script:
  - {at: 0h, propose: p, by: a}
  - {at: 1h, crash: b, for: 4d}
  - {at: 1d, consent: p, by: b}
  - {when: {plan: p, is: failed}, after: 2h, crash: a, for: 1d}
  - {when: {plan: p, is: failed}, after: 2h, crash: e}
  - {when: {plan: p, is: failed}, after: 3h, propose: q, by: a}
  - {when: {plan: p, is: failed}, after: 4h, amend: q, set: {x: 2 km}, by: e}
  - {when: {plan: p, is: failed}, after: 6h, consent: q, version: 1, by: b}
