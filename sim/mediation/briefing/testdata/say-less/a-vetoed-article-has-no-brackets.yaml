# want: \[6 ships\] | A | ✕ South objected
scenario: s
capitals: {north: , south: }
terms:
  fleet: {quantity: 0..9, unit: ships}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 9d}]}}
plans: {survey: {terms: {fleet: 6}}}
script:
  - {at: 0h, propose: survey, by: north}
  - {at: 1h, veto: survey, by: south, citing: fleet}
