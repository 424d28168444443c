scenario: steady-load
title: A steady load under repeated crashes
about: >-
  A plan is proposed every second, while the leader crashes again and again. Every node ends with every plan.
  All moves are invented.
sources: ["None: the talks are invented."]
format: 2
capitals: [north, south, isle] # the first one starts as the leader
script:
  # The plans aid-1 to aid-20.
  - {at: 0s, propose: aid, title: An aid convoy, by: everyone, repeat: 20, every: 1s}
  # Each crash draws its own time, and hits the node that leads then.
  - {at: 0s..2s, crash: leader, for: 2s, repeat: 4, every: 5s}
expect:
  - {plan: aid, outcome: adopted, node: everyone}
  - {logs: equal}
  - {node: everyone, raft_term: 6..99} # the first term is 2, and each crash needs an election
