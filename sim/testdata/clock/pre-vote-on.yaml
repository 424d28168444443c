# A follower that is isolated for weeks times out, but pre-vote keeps its term down, and the leader stays.
format: 2
capitals: [alder, birch, cedar]
script:
  - {at: day 2, isolate: cedar, for: 3w}
expect:
  - {at: day 10, node: cedar, role: candidate, raft_term: 2}
  - {leader: alder}
  - {node: cedar, role: follower}
  - {elections: 1}
