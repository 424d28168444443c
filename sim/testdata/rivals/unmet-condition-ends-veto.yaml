# A capital that trades its veto for another plan is not passed over if that plan fails.
format: 2
capitals: [north, south, isle]
procedure: {rule: majority, veto: [south], window: 5d}
script:
  - {at: day 1, propose: truce, terms: {force: nato}, by: [north, isle]}
  - {at: day 2, veto: truce, citing: force, by: south}
  - {at: day 3, propose: aid, terms: {loan: large}, by: south}
  - {at: day 3, consent: truce, if: {plan: aid, is: adopted}, by: south}
  - {at: day 4, object: aid, by: [north, isle]}
expect: [{plan: truce, outcome: adopted, not: true}]
