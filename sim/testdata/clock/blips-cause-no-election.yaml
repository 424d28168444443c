# Twenty isolations of 200 ms are each too short for any timer, so the leader stays.
format: 2
capitals: [alder, birch, cedar]
script:
  - {at: 1s, isolate: alder, for: 200ms, repeat: 20, every: 750ms}
expect:
  - {leader: alder}
  - {elections: 1}
  - {raft_term: 2}
