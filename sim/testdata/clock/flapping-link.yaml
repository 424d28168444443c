# Without pre-vote, a link that flaps between the leader and one follower unseats the leader of an idle cluster.
format: 2
capitals: [alder, birch, cedar]
machines: {pre_vote: false}
script:
  - {at: 5s, cut: [alder, cedar], for: 4s, repeat: 5, every: 8s}
expect:
  - {elections: 2..99}
  - {leader: [alder, birch, cedar]}
  - {logs: equal}
