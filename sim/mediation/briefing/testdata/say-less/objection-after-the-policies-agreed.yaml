# want: Ask North: an objection stands
# want: !✓ accepts
scenario: s
capitals: {envoy: , north: , south: {policy: {replies_in: 5h}}}
terms: {troops: {choice: [many, none]}}
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 3d}]}}
plans: {truce: {terms: {troops: many}, lasts: 5d}}
script:
  - {at: 0h, propose: truce, by: envoy}
  - {at: 1h, consent: truce, by: north}
  - {at: 2d, object: truce, by: north}
