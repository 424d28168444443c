format: 2
capitals: [north, south, isle, hill]
procedure: {rule: majority, veto: [north, south], window: 5d}
plans:
  truce: {terms: {buffer: 20 km, monitors: UN}, lasts: 60d}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 1d, veto: truce, citing: buffer, by: south}
  - {at: 1d, crash: hill, for: 3d}
  - {at: 2d, isolate: south, for: 6d}
  - {at: 2d, amend: truce, set: {buffer: 10 km}, by: isle}
  - {at: 3d, consent: truce, by: [north, south]}
  - {at: 5d, object: truce, by: hill, reason: "Too little"}
