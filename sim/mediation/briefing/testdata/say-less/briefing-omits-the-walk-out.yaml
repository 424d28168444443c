# want: North left the talks on 11 May 2030.
scenario: s
start: 2030-05-01
horizon: 2030-05-12
capitals: {north: {}, south: {}, isle: {role: mediator}}
groups: {parties: [north, south]}
procedures: {talks: {stages: [{members: parties, rule: unanimous, window: 3d}]}}
plans:
  truce:
    lasts: 30d
    extended_by: parties
    verified_by: isle
    steps: {clinics: {title: Forces leave the clinics, by: parties, within: 5d}}
script:
  - {at: 1h, propose: truce, by: isle}
  - {at: 2h, consent: truce, by: parties}
  - {at: 2030-05-11, leave: true, by: north}
