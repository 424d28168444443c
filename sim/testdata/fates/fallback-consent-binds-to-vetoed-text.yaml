format: 2
capitals: [north, south, isle]
procedure: {members: [north, south], rule: unanimous, window: 4d}
plans:
  truce: {terms: {buffer: 20 km}, lasts: 60d}
  pause: {terms: {corridor: northern road}, lasts: 30d}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1d, veto: truce, citing: buffer, by: south}
  - {at: 1d12h, crash: isle, for: 6d}
  - {at: 2d, amend: truce, set: {buffer: 10 km}, by: isle}
  - {at: 3d, consent: truce, by: [north, south]}
  - {when: {plan: truce, is: failed}, propose: pause, by: north}
  - {when: {plan: truce, is: failed}, after: 1d, veto: pause, citing: corridor, by: south}
  - {when: {plan: truce, is: failed}, after: 2d, amend: pause, set: {corridor: coast road}, by: isle}
  - {when: {plan: truce, is: failed}, after: 3d, consent: pause, by: [north, south]}
