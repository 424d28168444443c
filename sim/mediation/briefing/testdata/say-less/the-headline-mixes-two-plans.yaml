# want: # 1 of 2 plans is in force: second.
# want: “shelling”
scenario: s
horizon: 30d
capitals: {north: , south: }
terms:
  air: {flag: true}
  sea: {flag: true}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 9d}]}}
plans:
  first: {terms: {air: true}, lasts: 5d}
  second: {terms: {sea: true}}
script:
  - {at: 0h, propose: first, by: north}
  - {at: 1h, consent: first, by: south}
  - {at: 2d, report: shelling, of: first, by: north, against: south}
  - {at: 10d, propose: second, by: north}
  - {at: 11d, consent: second, by: south}
