format: 2
capitals: [north, south, isle]
procedure: {members: [north, south], rule: unanimous, window: 3d, silence: consent}
plans:
  truce: {terms: {buffer: 20 km}, lasts: 14d, steps: {pullback: {by: north, within: 5d, verified_by: isle}}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1d, isolate: south, for: 3d}
  - {at: 2d, object: truce, by: south}
  - {at: 5d, crash: north, for: 2d}
  - {at: 6d, do: pullback, by: north}
  - {at: 6d12h, confirm: pullback, by: isle}
