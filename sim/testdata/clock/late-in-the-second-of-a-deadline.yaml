# Nobody leads at the deadline. A consent 200 ms later has the same second, and must still not count.
format: 2
capitals: [alder, birch, cedar]
procedure: {rule: majority, window: 3s}
script:
  - {at: 0s, propose: truce, terms: {buffer: 20 km}, by: alder}
  - {at: 2900ms, crash: alder}
  - {at: 3200ms, consent: truce, by: birch}
expect:
  - {at: 3500ms, leader: none}
  - {plan: truce, outcome: lapsed}
  - {refused: consent, by: birch}
