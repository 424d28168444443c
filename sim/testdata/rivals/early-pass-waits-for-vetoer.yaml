# A stage that decides as soon as it is won still waits for a capital that has vetoed an earlier text.
format: 2
capitals: [north, south, isle]
procedure: {rule: majority, veto: [south], decides: when-won, window: 5d}
script:
  - {at: day 1, propose: truce, terms: {troops: 5000}, by: north}
  - {at: day 2, veto: truce, citing: troops, by: south}
  - {at: day 3, amend: truce, set: {troops: 50000}, by: [north, isle]}
  - {at: day 4, veto: truce, citing: troops, by: south}
expect: [{plan: truce, outcome: vetoed}]
