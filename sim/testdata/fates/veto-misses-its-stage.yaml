format: 2
capitals: [west, isle, east, north, south]
procedure:
  stages:
    - {name: contact, members: [west, isle, east], rule: majority, veto: east, window: 3d}
    - {name: parties, members: [north, south], rule: unanimous, window: 4d}
plans:
  accord: {terms: {force: allied}, notice: 2d}
  pause: {terms: {force: UN}, lasts: 10d}
script:
  - {at: 0h, propose: accord, by: west}
  - {at: 1d, consent: accord, by: isle}
  - {at: 1d, veto: accord, citing: force, by: east}
  - {at: 2d, amend: accord, set: {force: joint}, by: isle}
  - {at: 2d12h, consent: accord, by: [west, east]}
  - {at: 5d, consent: accord, by: [north, south]}
  - {at: 20d, denounce: accord, by: north}
  - {when: {plan: accord, is: failed}, propose: pause, by: east}
  - {at: 8d, consent: pause, by: [west, isle]}
  - {at: 9d, consent: pause, by: [north, south]}
  - {at: 12h, isolate: east, for: 3d}
  - {at: 1d12h, crash: isle, for: 7d}
  - {at: 4d, crash: south, for: 4d}
