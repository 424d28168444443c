# Found by parley stress in first. If London loses the lead on day 1, 00:00, as after a fault of a minute, and Moscow wins the election: truce lapses.
# first.yaml
scenario: first-election-moscow
capitals: [london, kyiv, moscow]
terms: {watched_by: {choice: [un, nato]}}
procedures: {talks: {stages: [{name: parties, members: [kyiv, moscow], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watched_by: nato}}}
script:
  - {at: 0h, timeout: moscow}
  - {at: 0h, propose: truce, by: london}
  - {at: 1d, crash: leader}
  - {at: 2d, veto: truce, by: moscow}
answers_wait: true
expect: [{plan: truce, outcome: lapsed}]
