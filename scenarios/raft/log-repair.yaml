scenario: log-repair
title: One leader repairs three diverged logs
about: >-
  Hill's node misses several moves. North's and South's nodes each store a statement that no other node gets.
  After a restart, all nodes have the same record. All moves are invented.
sources: ["None: the talks are invented."]
format: 2
capitals: [north, south, isle, lake, hill, coast, delta] # the first one starts as the leader
terms: {buffer: {title: Buffer zone, quantity: 10..20, step: 5, unit: km}}
procedure: {members: [north, south], rule: unanimous, window: 10d}
plans:
  truce: {title: The truce, terms: {buffer: 20 km}}
machines: {settle_within: 10s} # how long the run waits for a leader that cannot commit
script:
  # Hill's log will be too short.
  - {at: day 1, crash: hill}
  - {at: day 1, propose: truce, by: isle}
  # North is left with an uncommitted entry from Raft term 2.
  - {at: day 2, cut: {from: north, to: everyone}, only: entries, for: 2d}
  - {at: day 2, say: We are studying the text, by: north, retry: false}
  - {at: day 3, crash: north}
  - {at: day 3, timeout: south}
  # South is left with one from Raft term 3.
  - {at: day 4, cut: {from: south, to: everyone}, only: entries, for: 2d}
  - {at: day 4, say: We will answer soon, by: south, retry: false}
  - {at: day 5, crash: south}
  - {at: day 5, timeout: isle}
  # Isle leads in Raft term 4, and makes all three logs match its own.
  - {at: day 7, restart: everything}
  - {at: day 8, consent: truce, by: [north, south]}
expect:
  - {at: day 6, node: isle, role: leader, raft_term: 4}
  - {at: day 6, node: [isle, hill], logs: prefix}
  - {at: day 6, node: [north, south], logs: conflict}
  - {at: day 6, node: [south, isle], logs: conflict}
  - {at: day 6, node: [north, south], uncommitted: 1}
  - {at: day 7, logs: equal}
  - {uncommitted: 0}
  - {recorded: say, not: true}
  - {plan: truce, outcome: adopted}
