# want: North, whose consent it does not need
# want: !assumes consent
scenario: s
capitals: [north, south, isle, lake]
terms: {watch: {choice: [un, nato]}}
procedures: {talks: {stages: [{members: [north, south, isle], rule: {yes: 2}, window: 3d}]}}
plans: {truce: {title: Truce, terms: {watch: un}}}
script:
  - {at: 0h, propose: truce, by: lake}
  - {at: 1d, object: truce, citing: watch, by: north}
