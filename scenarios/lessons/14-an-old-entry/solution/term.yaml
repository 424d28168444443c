format: 2
scenario: term
title: Three of five nodes have stored it
about: |
  Paris consents to a truce. Some days later three of the five nodes have stored this. Then another node leads.
start: 2025-03-03T09:00:00Z
horizon: 12d

# Paris is the first, so its node is the leader
capitals: [paris, london, warsaw, kyiv, moscow]

terms:
  truce.air: {flag: true, title: No attacks from the air}

procedure: {name: parties, members: [paris, moscow], rule: {unanimous: true}, window: 10d}

plans:
  truce: {title: A truce in the air, terms: {truce.air: true}}

machines: # how long the nodes get after a step, before the next one follows
  settle_within: 10s

script:
  - {at: 6h, propose: truce, by: london}
  - {at: 12h, consent: truce, by: moscow}
  # These links are cut, so that only one node can win each election.
  - {at: 1d, cut: [[london, warsaw], [london, kyiv], [warsaw, kyiv]]}
  # Raft term 2: Paris leads, and consents. Only London gets the entry. (only: entries lets votes and heartbeats through.)
  - {at: 1d, cut: {from: paris, to: [warsaw, kyiv, moscow]}, only: entries, settle: false}
  - {at: 1d, consent: truce, by: paris}
  # Term 3: Paris and London crash. Moscow leads. Nobody gets its entry.
  - {at: 2d, cut: {from: moscow, to: [warsaw, kyiv]}, only: entries, settle: false}
  - {at: 2d, crash: [paris, london]}
  # Term 4: Moscow crashes. Paris leads again. Which nodes do not get its entries?
  - {at: 3d, crash: moscow, settle: false}
  - {at: 3d, heal: paris, settle: false}
  - {at: 3d, cut: {from: paris, to: [london]}, only: entries, settle: false} # change this
  - {at: 3d, restart: [paris, london]}
  # Term 5: Paris and Warsaw crash. Another node leads.
  - {at: 4d, crash: [paris, warsaw], settle: false}
  - {at: 4d, heal: everything, settle: false}
  - {at: 4d, restart: moscow}
