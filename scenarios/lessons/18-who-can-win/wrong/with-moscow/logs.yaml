format: 2
scenario: logs
title: Five nodes, five different logs
about: |
  Links lose entries, so that the five logs differ. Then all nodes are down. Some of them start again, and elect a leader.
start: 2025-03-03T09:00:00Z
horizon: 6d

# Paris is the first, so its node is the leader
capitals: [paris, london, warsaw, kyiv, moscow]

machines: # how long the nodes get after a step, before the next one follows
  settle_within: 5s

script:
  # Only Moscow will reach a majority on day 3, and nobody will get its entries. (only: entries lets votes and heartbeats through.)
  - {at: 1d, cut: [warsaw, kyiv]}
  - {at: 1d, cut: {from: moscow, to: [warsaw, kyiv]}, only: entries}
  # Raft term 2: Paris leads. Fewer and fewer nodes get its entries. It sends its second statement several times.
  - {at: 1d, cut: {from: paris, to: kyiv}, only: entries, settle: false}
  - {at: 1d, say: One, by: paris}
  - {at: 1d, cut: {from: paris, to: [warsaw, moscow]}, only: entries, settle: false}
  - {at: 1d, say: Two, by: paris}
  - {at: 1d, cut: {from: paris, to: london}, only: entries}
  # Term 3: Paris and London crash. Moscow leads.
  - {at: 2d, crash: [paris, london]}
  # Day 4: all nodes are down, and all links work.
  - {at: 3d, crash: [warsaw, kyiv, moscow], settle: false}
  - {at: 3d, heal: everything}
  # Day 5: which nodes start again?
  - {at: 4d, restart: [london, kyiv, moscow]} # change this
