format: 2
scenario: tail
title: The old leader's tail
about: |
  Paris consents to a truce, and only London gets the entry. Then some nodes crash.
start: 2025-03-03T09:00:00Z
horizon: 8d

# The first capital in the list starts as the leader.
capitals: [paris, london, warsaw, kyiv, moscow]

terms:
  truce.air: {flag: true, title: No attacks from the air}

procedure: {name: parties, members: [paris, moscow], rule: {unanimous: true}, window: 4d}

plans:
  truce: {title: A truce in the air, terms: {truce.air: true}}

machines: # Raft gets this long after each step, unless the step has "settle: false"
  settle_within: 10s

script:
  - {at: day 1 15:00, propose: truce, by: london}
  - {at: day 1 21:00, consent: truce, by: moscow}
  # Raft term 2: Paris leads, and consents. Only London gets the entry. (only: entries lets votes and heartbeats through.)
  - {at: day 2 09:00, cut: {from: paris, to: [warsaw, kyiv, moscow]}, only: entries, settle: false}
  - {at: day 2 09:00, consent: truce, by: paris}
  # Day 3: the nodes in this list crash.
  - {at: day 3 09:00, crash: [paris, london]} # change this
  - {at: day 4 09:00, say: We go on, by: kyiv}
  # Day 7: all links work again, and Paris restarts.
  - {at: day 7 09:00, heal: everything, settle: false}
  - {at: day 7 09:00, restart: paris}
  - {at: day 2 10:00, heal: everything}
