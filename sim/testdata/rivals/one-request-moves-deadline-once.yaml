# Capitals that support a request after it is granted do not move the deadline again.
format: 2
capitals: [a, b, c, d]
procedure: {rule: {yes: 2}, window: 5d}
script:
  - {propose: p, terms: {x: 1}, by: a}
  - {at: day 2, extend: p, for: 3d, by: everyone}
expect: [{at: day 8, plan: p, is: open}, {at: day 9 12:00, plan: p, is: lapsed}]
