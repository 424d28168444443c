format: 2
scenario: truce
title: London proposes a truce
about: |
  Five capitals each run one Raft node. Kyiv and Moscow decide on London's proposal.
start: 2025-03-03T09:00:00Z
horizon: 12d # how long the run lasts

# Each capital runs one node.
capitals: [london, paris, warsaw, kyiv, moscow]

terms: # what the capitals negotiate about (not Raft terms)
  truce.air: {flag: true, title: No attacks from the air}

# Who decides on a plan, by which rule, and how long they have (the window).
procedure: {name: parties, members: [kyiv, moscow], rule: {unanimous: true}, window: 10d}

plans:
  truce: {title: A truce in the air, terms: {truce.air: true}}

script:
  - {at: day 1 15:00, propose: truce, by: london}
  - {at: day 2 09:00, consent: truce, by: kyiv}
  - {at: day 4 09:00, object: truce, by: moscow}

# What the author expects. The run reports whether it came true.
expect:
  - {plan: truce, outcome: adopted}
