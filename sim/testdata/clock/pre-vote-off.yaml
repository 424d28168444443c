# Without pre-vote the isolated follower raises its term every second or two, and forces an election when it returns.
format: 2
capitals: [alder, birch, cedar]
machines: {pre_vote: false}
script:
  - {at: 10s, isolate: cedar, for: 30s}
expect:
  - {at: 39s, node: cedar, raft_term: 15..32}
  - {at: 39s, node: alder, role: leader, raft_term: 2}
  - {node: alder, raft_term: 16..99}
  - {elections: 2..9}
  - {logs: equal}
