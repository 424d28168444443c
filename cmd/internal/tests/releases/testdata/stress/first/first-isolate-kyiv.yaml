# Found by parley stress in first. Kyiv cut off for 3 days and 1 minute up to 28 days from day 3, 00:00: truce lapses.
# first.yaml
scenario: first-isolate-kyiv
capitals: [london, kyiv, moscow]
terms: {watched_by: {choice: [un, nato]}}
procedures: {talks: {stages: [{name: parties, members: [kyiv, moscow], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watched_by: nato}}}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1d, crash: leader}
  - {at: 2d, isolate: kyiv, for: 3d1m}
  - {at: 2d, veto: truce, by: moscow}
answers_wait: true
expect: [{plan: truce, outcome: lapsed}]
