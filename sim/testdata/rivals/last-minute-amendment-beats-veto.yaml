# A capital that has vetoed a plan is not passed over by an amendment a minute before a fixed deadline.
format: 2
capitals: [north, south, isle]
procedure: {rule: majority, veto: [south], window: 5d, on_amendment: stay, binds: everyone}
script:
  - {at: day 1, propose: truce, terms: {troops: 5000}, by: [north, isle]}
  - {at: day 2, veto: truce, citing: troops, by: south}
  - {at: day 5 23:59, amend: truce, set: {troops: 50000}, by: [north, isle]}
expect: [{plan: truce, outcome: adopted, not: true}]
