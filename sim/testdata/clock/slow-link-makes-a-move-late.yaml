# Cedar consents 100 ms before the deadline, but its link takes 200 ms, so the vote lapses.
format: 2
capitals: [alder, birch, cedar]
procedure: {rule: unanimous, window: 5s}
script:
  - {at: 0s, propose: truce, terms: {buffer: 20 km}, by: alder}
  - {at: 1s, consent: truce, by: birch}
  - {at: 2s, slow: [alder, cedar], by: 200ms}
  - {at: 4900ms, consent: truce, by: cedar}
expect:
  - {plan: truce, outcome: lapsed}
  - {refused: consent, by: cedar}
  - {elections: 1}
