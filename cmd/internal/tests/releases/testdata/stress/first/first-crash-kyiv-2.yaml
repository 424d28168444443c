# Found by parley stress in first. Kyiv down from day 6, 00:00 until the run ends: truce is still open at the end.
# first.yaml
scenario: first-crash-kyiv-2
capitals: [london, kyiv, moscow]
terms: {watched_by: {choice: [un, nato]}}
procedures: {talks: {stages: [{name: parties, members: [kyiv, moscow], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watched_by: nato}}}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1d, crash: leader}
  - {at: 2d, veto: truce, by: moscow}
  - {at: 5d, crash: kyiv, for: 25d1m}
answers_wait: true
expect: [{plan: truce, outcome: open}]
