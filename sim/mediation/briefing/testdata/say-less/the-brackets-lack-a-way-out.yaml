# want: line: ridge; watch: un
# want: \[un\]
scenario: s
capitals:
  north: {policy: {red_lines: [{line: river}]}}
  south: {policy: {red_lines: [{line: ridge}]}}
  envoy:
terms:
  line: {choice: [river, ridge]}
  watch: {choice: [none, un]}
deals: {require: [{if: {line: ridge}, then: {watch: un}}]}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 9d}]}}
plans: {truce: {terms: {line: river, watch: none}}}
script:
  - {at: 0h, propose: truce, by: envoy}
