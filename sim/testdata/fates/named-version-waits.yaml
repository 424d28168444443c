format: 2
capitals: [a, b, c, d, e]
procedure: {rule: majority, window: 5d}
plans:
  truce: {terms: {buffer: 20 km}}
script:
  - {at: 0h, propose: truce, by: a}
  - {at: 1d, isolate: e}
  - {at: 2d, amend: truce, set: {buffer: 5 km}, by: e}
  - {at: 3d, consent: truce, version: 1, by: [a, b, c, d]}
expect: [{plan: truce, outcome: adopted, version: 1}]
