format: 2
capitals:
  north: {policy: {replies_in: 12h, red_lines: [{buffer: 20 km}]}}
  south: {}
  isle: {}
procedure: {rule: unanimous, window: 4d}
plans:
  truce: {terms: {buffer: 20 km}, lasts: 60d}
  pause: {terms: {buffer: 5 km}, lasts: 3d}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 2d, amend: truce, set: {buffer: 10 km}, by: isle}
  - {at: 3d, consent: truce, by: south}
  - {when: {plan: truce, is: failed}, propose: pause, by: isle}
