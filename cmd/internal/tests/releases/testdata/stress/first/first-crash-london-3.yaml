# Found by parley stress in first. London down from day 1, 00:00 until the run ends: truce is never proposed.
# first.yaml
scenario: first-crash-london-3
capitals: [london, kyiv, moscow]
terms: {watched_by: {choice: [un, nato]}}
procedures: {talks: {stages: [{name: parties, members: [kyiv, moscow], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watched_by: nato}}}
script:
  - {at: 0h, crash: london, for: 30d1m}
  - {at: 0h, propose: truce, by: london}
  - {at: 1d, crash: leader}
  - {at: 2d, veto: truce, by: moscow}
answers_wait: true
expect: [{recorded: propose, plan: truce, not: true}]
