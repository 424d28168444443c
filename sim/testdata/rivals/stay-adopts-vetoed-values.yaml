# Under on_amendment: stay, a plan is not adopted while a veto of its values stands.
format: 2
capitals: [north, south, isle]
procedure:
  on_amendment: stay
  stages:
    - {members: [north, south], rule: unanimous, window: 5d}
    - {members: [north, isle], rule: unanimous, window: 5d}
expect: [{all: [{plan: truce, outcome: adopted}, {plan: truce, terms: {force: nato}}], not: true}]
script:
  - {at: day 1, propose: truce, terms: {force: nato}, by: north}
  - {at: day 2, veto: truce, citing: force, by: south}
  - {at: day 3, amend: truce, set: {force: none}, by: [north, south]}
  - {at: day 5, amend: truce, set: {force: nato}, by: [north, isle]}
