# want: The assumed limits
# want: | North | refuses “watch: nato” |
# want: | South | needs “line: river” (unsure) |
# want: leaves out the scenario’s faults
scenario: s
capitals:
  north: {policy: {red_lines: [{watch: nato}]}}
  south: {policy: {unsure: {needs: [{line: river}]}}}
terms: {watch: {choice: [un, nato]}, line: {choice: [river, road]}}
procedures: {talks: {stages: [{rule: unanimous}]}}
plans: {truce: {terms: {watch: un, line: river}}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 0h, consent: truce, by: south}
  - {at: 1d, crash: south}
