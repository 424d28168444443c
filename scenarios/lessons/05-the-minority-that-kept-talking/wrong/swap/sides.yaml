format: 2
scenario: sides
title: Washington consents, but cannot reach a majority
about: |
  All links between two groups fail. Washington was the leader. It is in the smaller group, and consents to a truce.
start: 2025-03-03T09:00:00Z
horizon: 12d

# Washington is the first, so its node is the leader
capitals: [washington, paris, london, kyiv, warsaw]

terms:
  truce.air: {flag: true, title: No attacks from the air}

procedure: {name: parties, members: [kyiv, washington], rule: {unanimous: true}, window: 6d12h}

plans:
  truce: {title: A truce in the air, terms: {truce.air: true}}

script:
  - {at: 12h, propose: truce, by: london}
  - {at: 1d, consent: truce, by: kyiv}
  - {at: 2d, partition: [[washington, london, warsaw], [paris, kyiv]]} # the two groups
  - {at: 3d, consent: truce, by: washington}
  - {at: 8d, heal: everything}
