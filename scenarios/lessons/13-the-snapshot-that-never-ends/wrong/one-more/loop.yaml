format: 2
scenario: loop
title: A leader sends the same snapshot again and again
about: |
  Paris is the leader. It is cut off with a few others, and writes entries that no majority stores. The rest go on, and
  shorten their logs. Then the links work again.
start: 2025-03-03T09:00:00Z
horizon: 10d

capitals:
  paris: # the first, so its node is the leader
  madrid:
  london:
  warsaw:
  rome:
  bern:   {role: observer} # five more receive the record, but do not vote
  oslo:   {role: observer}
  accra:  {role: observer}
  doha:   {role: observer}
  lima:   {role: observer}

groups:
  cut-off: [paris, madrid, bern, oslo, accra, doha, lima]

machines: # each node takes a snapshot after every two entries, and then shortens its log
  trailing_logs: 2 # how many old entries are kept
  snapshot_threshold: 2
  snapshot_interval: 20ms
  settle_within: 3s

script:
  - {at: 1h, say: Good morning, by: [everyone, bern, oslo]}
  # The group of Paris writes entries that no majority stores.
  - {at: 1d, partition: [cut-off, [london, warsaw, rome]], settle: false}
  - {at: 1d, say: We go on, by: bern, settle: false}
  - {at: 1d, say: So do we, by: oslo, settle: false}
  - {at: 1d, say: All of us, by: accra}
  # The others elect a leader, make two moves, and shorten their logs.
  - {at: 2d, say: Where is Paris, by: london}
  - {at: 2d1h, say: Nobody knows, by: warsaw}
  # The three speakers crash, so they do not send their moves again.
  - {at: 3d, crash: [bern, oslo, accra]}
  - {at: 4d, heal: everything}
