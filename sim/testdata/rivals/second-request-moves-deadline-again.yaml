# Capitals that have asked for time can ask for the same again.
format: 2
capitals: [a, b, c, d]
procedure: {rule: {yes: 2}, window: 5d}
script:
  - {propose: p, terms: {x: 1}, by: a}
  - {at: day 2, extend: p, for: 3d, by: everyone}
  - {at: day 7, extend: p, for: 3d, by: everyone}
expect: [{at: day 11, plan: p, is: open}, {at: day 12 12:00, plan: p, is: lapsed}]
