# The last consent is made in time, but nobody leads until after the deadline, so the vote lapses.
format: 2
capitals: [alder, birch, cedar]
procedure: {rule: unanimous, window: 3s}
script:
  - {at: 0s, propose: truce, terms: {buffer: 20 km}, by: alder}
  - {at: 1s, consent: truce, by: birch}
  - {at: 2s, crash: leader}
  - {at: 2s, consent: truce, by: cedar}
expect:
  - {at: 3s, leader: none}
  - {plan: truce, outcome: lapsed}
  - {refused: consent, by: cedar}
