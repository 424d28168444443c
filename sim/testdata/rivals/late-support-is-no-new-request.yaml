# Support for a granted request does not count towards the next one.
format: 2
capitals: [a, b, c, d, e]
procedure: {rule: majority, window: 5d}
script:
  - {propose: p, terms: {x: 1}, by: a}
  - {at: day 2, extend: p, for: 3d, by: everyone}
  - {at: day 8, extend: p, for: 3d, by: a}
expect: [{at: day 8 12:00, plan: p, is: open}, {at: day 9 12:00, plan: p, is: lapsed}]
