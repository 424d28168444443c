format: 2
capitals: [north, south, isle, hill, lake]
procedure: {rule: majority, veto: [north, south], window: 5d}
plans:
  truce: {terms: {buffer: 20 km, monitors: UN}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 6h, consent: truce, by: [south, lake]}
  - {at: 1d, crash: hill, for: 10d}
  - {at: 2d, amend: truce, set: {monitors: OSCE}, by: hill}
  - {at: 3d, veto: truce, citing: buffer, by: north}
expect: [{plan: truce, outcome: failed}]
