format: 2
capitals: [north, south, isle, lake]
procedure: {rule: 2/3, window: 3d, silence: consent}
plans:
  truce: {terms: {buffer: 20 km, monitors: UN}, lasts: 14d}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 21h, partition: [[north, lake], [south, isle]], for: 3d}
  - {at: 1d6h, consent: truce, by: lake}
  - {at: 1d12h, object: truce, by: north}
  - {at: 2d6h, amend: truce, set: {monitors: OSCE}, by: isle}
  - {at: 3d18h, object: truce, by: south}
  - {at: 4d6h, object: truce, by: lake}
  - {at: 5d, amend: truce, set: {monitors: EU}, by: lake}
  - {at: 5d6h, object: truce, by: north}
  - {at: 5d18h, consent: truce, by: south}
  - {at: 6d18h, object: truce, by: isle}
