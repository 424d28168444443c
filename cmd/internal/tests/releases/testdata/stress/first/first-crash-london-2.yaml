# Found by parley stress in first. London down for 25 days and 1 minute up to 30 days from day 1, 00:00: truce is still open at the end.
# first.yaml
scenario: first-crash-london-2
capitals: [london, kyiv, moscow]
terms: {watched_by: {choice: [un, nato]}}
procedures: {talks: {stages: [{name: parties, members: [kyiv, moscow], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watched_by: nato}}}
script:
  - {at: 0h, crash: london, for: 25d1m}
  - {at: 0h, propose: truce, by: london}
  - {at: 1d, crash: leader}
  - {at: 2d, veto: truce, by: moscow}
answers_wait: true
expect: [{plan: truce, outcome: open}]
