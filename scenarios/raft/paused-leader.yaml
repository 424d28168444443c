scenario: paused-leader
title: A paused leader answers with a stale text
about: >-
  North's node leads, and stands still for two days. It wakes in the belief that it still leads. All moves are invented.
sources: ["None: the talks are invented."]
format: 2
capitals: [north, south, isle] # the first one starts as the leader
terms: {buffer: {title: Buffer zone, quantity: 10..20, step: 5, unit: km}}
procedure: {rule: unanimous, window: 10d}
plans:
  truce: {title: The truce, terms: {buffer: 20 km}}
script:
  - {at: day 1, propose: truce, by: south}
  # An isolated leader would notice that nobody answers, and step down. A paused one cannot notice anything.
  - {at: day 2, pause: north}
  - {at: day 3, amend: truce, set: {buffer: 10 km}, by: south}
  # Without settling, the reads reach North's node before it has heard of its successor.
  - {at: day 4, resume: north, settle: false}
  - {at: day 4, read: north, local: true, settle: false}
  - {at: day 4, read: north} # a linearizable read needs a quorum to confirm the leader
  - {at: day 5, consent: truce, by: [north, isle]}
expect:
  - {at: day 3, node: north, role: leader, raft_term: 2}
  - {at: day 3, leader: [south, isle]}
  - {node: north, role: follower, reads: [stale, fresh]}
  - {plan: truce, outcome: adopted, version: 2, node: everyone}
