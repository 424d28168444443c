# Found by parley stress in first. The quorum lost for 1 minute up to 1 day from day 1, 00:00, if Moscow is elected, and later Kyiv: truce lapses.
# first.yaml
scenario: first-quorum
capitals: [london, kyiv, moscow]
terms: {watched_by: {choice: [un, nato]}}
procedures: {talks: {stages: [{name: parties, members: [kyiv, moscow], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watched_by: nato}}}
script:
  - {at: 0h, isolate: [london, kyiv, moscow], for: 1min}
  - {at: 0h, propose: truce, by: london}
  - {at: 1d, crash: leader}
  - {at: 2d, veto: truce, by: moscow}
answers_wait: true
expect: [{plan: truce, outcome: lapsed}]
