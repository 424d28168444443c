# A pause of 300 ms is shorter than the lease and the election timeout, so the leader stays.
format: 2
capitals: [alder, birch, cedar]
script:
  - {at: 2s, pause: leader, for: 300ms}
  - {at: 3s, say: Back again, by: birch}
expect:
  - {leader: alder}
  - {elections: 1}
  - {raft_term: 2}
  - {at: 3100ms, recorded: say}
