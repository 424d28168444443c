format: 2
scenario: logs
title: Five nodes, five different logs
about: |
  Links lose entries, so that the five logs differ. Then all nodes are down. Some of them start again, and elect a leader.
start: 2025-03-03T09:00:00Z
horizon: 6d

# The first capital in the list starts as the leader.
capitals: [paris, london, warsaw, kyiv, moscow]

machines: # Raft gets this long after each step, unless the step has "settle: false"
  settle_within: 5s

script:
  # Days 2 to 4 produce the logs in the task. "only: entries" drops entries, but lets votes and heartbeats through.
  - {at: day 2 09:00, cut: [warsaw, kyiv]}
  - {at: day 2 09:00, cut: {from: moscow, to: [warsaw, kyiv]}, only: entries}
  # Raft term 2: Paris leads. Fewer and fewer nodes get its entries. It sends its second statement several times.
  - {at: day 2 09:00, cut: {from: paris, to: kyiv}, only: entries, settle: false}
  - {at: day 2 09:00, say: One, by: paris}
  - {at: day 2 09:00, cut: {from: paris, to: [warsaw, moscow]}, only: entries, settle: false}
  - {at: day 2 09:00, say: Two, by: paris}
  - {at: day 2 09:00, cut: {from: paris, to: london}, only: entries}
  # Term 3: Paris and London crash. Moscow leads.
  - {at: day 3 09:00, crash: [paris, london]}
  # Day 4: all nodes are down, and all links work.
  - {at: day 4 09:00, crash: [warsaw, kyiv, moscow], settle: false}
  - {at: day 4 09:00, heal: everything}
  # Day 5: the nodes in this list restart.
  - {at: day 5 09:00, restart: [paris, kyiv, moscow]} # change this
