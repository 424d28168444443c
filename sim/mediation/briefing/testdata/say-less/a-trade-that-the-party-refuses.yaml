# want: !only with line: ridge
# want: !only with watch: none
scenario: s
capitals:
  north: {policy: {red_lines: [{line: ridge, watch: un}], needs: [{watch: un}]}}
  south: {policy: consent}
  envoy:
terms:
  line: {choice: [river, ridge]}
  watch: {choice: [un, none]}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 9d}]}}
plans: {truce: {terms: {line: ridge, watch: un}}}
script:
  - {at: 0h, propose: truce, by: envoy}
