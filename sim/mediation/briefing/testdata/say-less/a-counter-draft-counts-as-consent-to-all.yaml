# want: Ask South: this deal is not known to suit it.
# want: !would be adopted
scenario: s
capitals:
  north: {policy: {needs: [{guard: true}]}}
  south:
terms:
  truce: {flag: true}
  guard: {flag: true}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 9d}]}}
plans: {peace: {terms: {truce: true, guard: true}}}
script:
  - {at: 0h, propose: peace, by: north}
  - {at: 1d, amend: peace, drop: guard, by: south}
  - {at: 2d, amend: peace, set: {guard: true}, by: north}
