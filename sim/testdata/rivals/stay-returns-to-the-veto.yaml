# Under on_amendment: stay, a plan goes back to the stage in which a capital that has vetoed it has its veto.
format: 2
capitals: [north, south, isle]
procedure:
  on_amendment: stay
  stages:
    - {members: [north, south], rule: unanimous, window: 5d}
    - {members: [north, south, isle], rule: majority, window: 5d}
script:
  - {at: day 1, propose: truce, terms: {force: nato}, by: north}
  - {at: day 2, veto: truce, citing: force, by: south}
  - {at: day 3, amend: truce, set: {force: none}, by: [north, south]}
  - {at: day 5, amend: truce, set: {force: nato}, by: north}
expect: [{plan: truce, outcome: rejected, version: 3}]
