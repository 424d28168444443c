format: 2
scenario: tail
title: The old leader's tail
about: |
  Paris consents to a truce, and only London gets the entry. Then Paris crashes. When it comes back, another node leads.
start: 2025-03-03T09:00:00Z
horizon: 8d

# Paris is the first, so its node is the leader
capitals: [paris, london, warsaw, kyiv, moscow]

terms:
  truce.air: {flag: true, title: No attacks from the air}

procedure: {name: parties, members: [paris, moscow], rule: {unanimous: true}, window: 4d}

plans:
  truce: {title: A truce in the air, terms: {truce.air: true}}

machines: # how long the nodes get after a step, before the next one follows
  settle_within: 10s

script:
  - {at: 6h, propose: truce, by: london}
  - {at: 12h, consent: truce, by: moscow}
  # Raft term 2: Paris leads, and consents. Only London gets the entry. (only: entries lets votes and heartbeats through.)
  - {at: 1d, cut: {from: paris, to: [warsaw, kyiv, moscow]}, only: entries, settle: false}
  - {at: 1d, consent: truce, by: paris}
  # Day 3: which nodes crash? The others elect a leader.
  - {at: 2d, crash: [paris, warsaw]} # change this
  - {at: 3d, say: We go on, by: kyiv}
  # Day 7: the vote on the truce is over, and Paris comes back.
  - {at: 6d, heal: everything, settle: false}
  - {at: 6d, restart: paris}
