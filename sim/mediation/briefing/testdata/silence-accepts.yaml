scenario: silence-accepts
capitals:
  north: {policy: {needs: [{monitors: true}]}}
  south: {policy: {red_lines: [{monitors: false}]}}
  envoy: {role: mediator}
terms: {monitors: {flag: true}}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 2d, silence: consent}]}}
plans: {truce: {terms: {monitors: false}}}
script:
  - {at: 0h, propose: truce, by: envoy}
