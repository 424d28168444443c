# Nobody leads at the moment of the crash; the two others then elect a leader, although no step follows.
format: 2
capitals: [alder, birch, cedar]
script:
  - {at: 2s, crash: alder}
expect:
  - {at: 2s, leader: none}
  - {at: day 5, leader: [birch, cedar]}
  - {elections: 2}
