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

machines: # Raft gets this long after each step, unless the step has "settle: false"
  settle_within: 10s

script:
  - {at: day 1 15:00, propose: truce, by: london}
  - {at: day 1 21:00, consent: truce, by: kyiv}
  # Change the wipe and restart steps.
  - {at: day 2 09:00, wipe: paris}
  - {at: day 3 09:00, restart: paris}
  - {at: day 3 21:00, wipe: london}
  - {at: day 4 09:00, restart: london}
  - {at: day 4 21:00, wipe: warsaw}
  - {at: day 5 09:00, restart: warsaw}
  - {at: day 7 09:00, consent: truce, by: moscow}
