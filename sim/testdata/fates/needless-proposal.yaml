format: 2
capitals: [a, b, c, d, e]
procedure: {members: [a, b], rule: unanimous, window: 4d}
plans: {p: {terms: {x: 1 km}}, q: {terms: {x: 1 km}}}
script:
  - {at: 0h, propose: p, by: a}
  - {at: 1h, crash: b, for: 4d}
  - {at: 1d, consent: p, by: b}
  - {when: {plan: p, is: failed}, after: 2h, propose: q, by: a}
  - {when: {plan: p, is: failed}, after: 3h, crash: e}
  - {when: {plan: p, is: failed}, after: 4h, propose: q, by: e}
  - {when: {plan: p, is: failed}, after: 6h, consent: q, by: b}
