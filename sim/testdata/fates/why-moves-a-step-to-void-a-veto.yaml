format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 2d, silence: consent}
plans:
  truce: {terms: {monitors: UN}, lasts: 60d}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 6h, object: truce, by: north}
  - {at: 1d12h, amend: truce, set: {monitors: OSCE}, by: north}
  - {at: 3d, veto: truce, by: south}
