scenario: deal-that-never-starts
capitals: {north: , south: }
procedures: {signing: {stages: [{rule: unanimous, window: 5d}]}}
plans:
  truce: {title: The truce, requires: prisoners}
  prisoners: {title: The prisoners}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 0h, consent: truce, by: south}
  - {at: 1d, propose: prisoners, by: north}
  - {at: 2d, object: prisoners, by: south}
