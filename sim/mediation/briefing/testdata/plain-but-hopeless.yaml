scenario: plain-but-hopeless
capitals:
  north: {policy: {red_lines: [{line: old, guard: un}], needs: [{line: old}]}}
  south: {policy: {needs: [{guard: un}]}}
  envoy: {role: mediator}
terms: {line: {choice: [old, new]}, guard: {choice: [none, un]}}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 2d}]}}
plans: {truce: {terms: {line: old, guard: none}}}
script:
  - {at: 0h, propose: truce, by: envoy}
