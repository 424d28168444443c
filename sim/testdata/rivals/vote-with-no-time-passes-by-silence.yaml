# One capital does not bind the others by their silence in a vote that opens after its deadline.
format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: day 5, silence: consent}
script:
  - {at: day 8, propose: truce, terms: {force: nato}, by: north}
expect: [{plan: truce, outcome: adopted, not: true}]
