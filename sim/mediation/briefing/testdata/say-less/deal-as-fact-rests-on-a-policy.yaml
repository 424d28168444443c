# want: # Both plans would be in force.
# want: Based on the moves actually made, it has lapsed.
# want: !They have a deal
scenario: s
capitals:
  north:
  south:
  isle: {policy: {replies_in: 1d}}
terms:
  ore: {flag: true}
  guard: {flag: true}
procedures:
  two: {stages: [{members: [north, south], rule: unanimous, window: 9d}]}
  other: {stages: [{members: [north, isle], rule: unanimous, window: 9d}]}
plans:
  trade: {procedure: two, terms: {ore: true}}
  guarantee: {procedure: other, terms: {guard: true}}
script:
  - {at: 0h, propose: trade, by: north}
  - {at: 0h, propose: guarantee, by: north}
  - {at: 1h, consent: trade, by: south, if: {plan: guarantee, is: adopted}}
