# South has objected to the only value that North can take.
scenario: s
capitals:
  north: {policy: {red_lines: [{line: ridge}]}}
  south:
  envoy:
terms:
  line: {choice: [river, ridge]}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 9d}]}}
plans: {truce: {terms: {line: river}}}
script:
  - {at: 0h, propose: truce, by: envoy}
  - {at: 1d, object: truce, by: south, citing: line}
  - {at: 2d, amend: truce, set: {line: ridge}, by: envoy}
  - {at: 3d, consent: truce, by: south}
