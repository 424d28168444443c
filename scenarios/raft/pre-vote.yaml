scenario: pre-vote
title: Pre-vote prevents a needless election
about: >-
  South's node is isolated for three days, and returns without disturbing the other nodes. All moves are invented.
sources: ["None: the talks are invented."]
format: 2
capitals: [north, south, isle] # the first one starts as the leader
terms: {buffer: {title: Buffer zone, quantity: 10..20, step: 5, unit: km}}
procedure: {rule: unanimous, window: 10d}
plans:
  truce: {title: The truce, terms: {buffer: 20 km}}
script:
  - {at: day 1, propose: truce, by: north}
  # South times out. Nobody answers its pre-vote, so it keeps its Raft term.
  # Without pre-vote, it would return with a higher term, and North would have to step down.
  - {at: day 2, isolate: south, for: 3d}
  - {at: day 6, consent: truce, by: [south, isle]}
expect:
  - {at: day 3, node: south, role: candidate, raft_term: 2}
  - {node: south, role: follower}
  - {node: north, role: leader}
  - {raft_term: 2}
  - {plan: truce, outcome: adopted}
