format: 2
scenario: renew
title: Three capitals get new nodes
about: |
  The nodes of Paris, London and Warsaw are replaced. A new node has an empty disk.
start: 2025-03-03T09:00:00Z
horizon: 10d

capitals: [paris, london, warsaw, kyiv, moscow]

terms:
  truce.air: {flag: true, title: No attacks from the air}

procedure: {name: parties, members: [kyiv, moscow], rule: {unanimous: true}, window: 8d}

plans:
  truce: {title: A truce in the air, terms: {truce.air: true}}

machines: # how long the nodes get after a step, before the next one follows
  settle_within: 10s

script:
  - {at: 6h, propose: truce, by: london}
  - {at: 12h, consent: truce, by: kyiv}
  # wipe takes the old node away, and restart switches the new one on.
  - {at: 1d, wipe: [paris, london]}
  - {at: 2d, restart: [paris, london]}
  - {at: 3d, wipe: warsaw}
  - {at: 4d, restart: warsaw}
  - {at: 6d, consent: truce, by: moscow}
