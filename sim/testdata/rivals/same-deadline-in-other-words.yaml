# A duration and a date that give the same deadline are one request.
format: 2
capitals: [a, b, c, d, e]
procedure: {rule: majority, window: 5d}
script:
  - {propose: p, terms: {x: 1}, by: a}
  - {at: day 2, extend: p, for: 3d, by: [a, b]}
  - {extend: p, until: day 8, by: c}
expect: [{at: day 8, plan: p, is: open}, {at: day 9 12:00, plan: p, is: lapsed}]
