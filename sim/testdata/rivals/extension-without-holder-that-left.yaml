# An extension does not wait for a veto holder that has left.
format: 2
capitals: [a, b, c, d, e]
procedure: {rule: majority, veto: [e], window: 5d}
script:
  - {propose: p, terms: {x: 1}, lasts: 10d, by: e}
  - {consent: p, by: [a, b]}
  - {consent: p, by: [c, d]}
  - {at: day 2, leave: true, by: e}
  - {at: day 3, extend: p, for: 9d, by: [a, b, c, d]}
expect: [{at: day 15, plan: p, is: in-force}]
