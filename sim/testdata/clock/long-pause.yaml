# The others wait for their timeout, then elect a leader; the paused node still believes that it leads, and steps down when it wakes.
format: 2
capitals: [alder, birch, cedar]
script:
  - {at: 2s, pause: leader, for: 5s}
expect:
  - {at: 2800ms, node: [birch, cedar], role: follower, raft_term: 2}
  - {at: 6s, leader: [birch, cedar]}
  - {at: 6s, node: alder, role: leader, raft_term: 2}
  - {at: 8s, node: alder, role: follower}
  - {logs: equal}
