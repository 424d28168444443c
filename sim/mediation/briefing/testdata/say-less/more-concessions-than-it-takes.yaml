# want: A deal needs one concession.
# want: Must North refuse
scenario: s
capitals:
  north: {policy: {unsure: {red_lines: [{line: ridge}, {watch: none}]}}}
  south: {policy: {needs: [{line: ridge, watch: none}]}}
  envoy:
terms:
  line: {choice: [river, ridge]}
  watch: {choice: [un, none]}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 9d}]}}
plans: {truce: {terms: {line: river, watch: un}}}
script:
  - {at: 0h, propose: truce, by: envoy}
