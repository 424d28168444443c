# Capitals that could pass a plan can move the deadline of its vote, and an amendment keeps the new date.
format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: day 5}
script:
  - {at: day 1, propose: truce, terms: {line: river}, by: north}
  - {at: day 4, extend: truce, until: day 9, by: [north, isle]}
  - {at: day 7, amend: truce, set: {line: ridge}, by: north}
  - {at: day 9, consent: truce, by: south}
expect: [{plan: truce, outcome: adopted, version: 2}]
