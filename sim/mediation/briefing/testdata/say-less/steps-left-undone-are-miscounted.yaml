# want: Of its three obligations, three are not done.
# want: | Troops leave | South | no date | **Not done, no date**
scenario: s
horizon: 40d
capitals: {north: , south: }
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 9d}]}}
plans:
  truce:
    steps:
      law: {by: north, within: 5d, title: The law is passed}
      leave: {by: south, title: Troops leave}
      free: {by: south, title: Prisoners are freed}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1h, consent: truce, by: south}
  - {at: 30d, denounce: truce, by: south}
