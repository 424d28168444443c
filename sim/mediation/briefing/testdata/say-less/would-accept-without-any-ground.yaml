# want: Not proposed.
# want: !would accept
scenario: s
capitals: {north: , south: , envoy: }
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 9d}]}}
plans:
  pause: {lasts: 5d}
  peace: {requires: pause}
script:
  - {at: 0h, propose: pause, by: envoy}
  - {at: 1h, consent: pause, by: [north, south]}
