# want: It is not known what must change.
# want: Ask Government: an objection to a number of “Prisoners freed”
# want: | consented: 400 |
# want: !**899
# want: ![899
# want: !change away
scenario: s
capitals: {government: , movement: , envoy: {role: mediator}}
terms: {prisoners: {quantity: 0..1000, title: Prisoners freed}}
procedures: {talks: {stages: [{members: [government, movement], rule: unanimous, window: 20d}]}}
plans: {deal: {title: The text, terms: {prisoners: 400}}}
script:
  - {at: 0h, propose: deal, by: envoy}
  - {at: 1d, consent: deal, by: government}
  - {at: 5d, amend: deal, by: movement, set: {prisoners: 900}}
  - {at: 6d, object: deal, by: government, citing: prisoners}
