format: 2
scenario: loop
title: Catching up after a partition
about: |
  A partition splits ten nodes into two groups. Both append entries, and the nodes
  compact their logs. Then the partition heals.
start: 2025-03-03T09:00:00Z
horizon: 10d

capitals:
  paris: # the first, so its node is the leader
  madrid:
  london:
  warsaw:
  rome:
  bern:   {role: observer} # observers receive the log, but do not vote
  oslo:   {role: observer}
  accra:  {role: observer}
  doha:   {role: observer}
  lima:   {role: observer}

groups:
  cut-off: [paris, madrid, bern, oslo, accra, doha, lima]

machines: # the Raft settings: a node compacts its log after every two applied entries
  trailing_logs: 2 # change this
  snapshot_threshold: 2
  snapshot_interval: 20ms
  settle_within: 3s

script:
  - {at: day 1 10:00, say: Good morning, by: [everyone, bern, oslo]}
  # "say" makes a statement, to be stored in the log. "settle: false" starts the next step without waiting for Raft.
  - {at: day 2 09:00, partition: [cut-off, [london, warsaw, rome]], settle: false}
  - {at: day 2 09:00, say: We go on, by: bern, settle: false}
  - {at: day 2 09:00, say: So do we, by: oslo, settle: false}
  - {at: day 2 09:00, say: All of us, by: accra}
  # Two statements on the other side of the partition.
  - {at: day 3 09:00, say: Where is Paris, by: london}
  - {at: day 3 10:00, say: Nobody knows, by: warsaw}
  # These observers crash, so they do not retry their statements.
  - {at: day 4 09:00, crash: [bern, oslo, accra]}
  - {at: day 5 09:00, heal: everything}
