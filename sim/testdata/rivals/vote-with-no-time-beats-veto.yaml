# Vetoed terms are not adopted by proposing them again after a dated deadline, in a vote that lasts no time.
format: 2
capitals: {north: {}, isle: {}, south: {policy: {red_lines: [{force: nato}], replies_in: 1h}}}
procedure: {rule: majority, veto: [south], window: day 5}
expect: [{plan: truce, outcome: adopted, not: true}]
script:
  - {at: day 1, propose: truce, terms: {force: nato}, by: [north, isle]}
  - {at: day 8, propose: truce, by: [north, isle]}
