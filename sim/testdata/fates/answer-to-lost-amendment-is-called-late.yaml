format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 3d}
plans:
  truce: {terms: {buffer: 20 km}, lasts: 60d}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 1d, veto: truce, citing: buffer, by: south}
  - {at: 1d12h, crash: isle, for: 2d}
  - {at: 2d, amend: truce, set: {buffer: 10 km}, by: isle}
  - {at: 4d, consent: truce, by: [north, south]}
