format: 2
scenario: chair
title: The leader crashes after Kyiv consents
about: |
  Every link towards Kyiv fails at the moment at which Kyiv consents. Then the node that leads crashes. Kyiv cannot know
  what became of its move until somebody can answer it.
start: 2025-03-03T09:00:00Z
horizon: 10d

# Paris is the first, so its node is the leader
capitals: [paris, london, warsaw, kyiv, moscow]

terms:
  truce.air: {flag: true, title: No attacks from the air}

procedure: {name: parties, members: [kyiv, moscow], rule: {unanimous: true}, window: 8d}

plans:
  truce: {title: A truce in the air, terms: {truce.air: true}}

script:
  - {at: 6h, propose: truce, by: london}
  - {at: 12h, say: We have read it, by: kyiv}
  - {at: 1d, consent: truce, by: moscow}
  # The links fail. With settle: false the next step follows at once, before any node can notice this.
  - {at: 2d, cut: {from: kyiv, to: paris}, settle: false}
  - {at: 2d, cut: {from: kyiv, to: london}, settle: false}
  - {at: 2d, cut: {from: kyiv, to: warsaw}, settle: false}
  - {at: 2d, cut: {from: kyiv, to: moscow}, settle: false}
  - {at: 2d, consent: truce, by: kyiv}
  - {at: 2d2h, crash: paris} # the leader crashes, and stays down
