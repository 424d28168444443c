format: 2
scenario: chair
title: The leader crashes after Kyiv consents
about: |
  Kyiv's links fail in one direction just before it consents. Two hours later, the leader crashes.
start: 2025-03-03T09:00:00Z
horizon: 10d # how long the run lasts

# Paris is the first, so its node is the leader
capitals: [paris, london, warsaw, kyiv, moscow]

terms: # what the capitals negotiate about (not Raft terms)
  truce.air: {flag: true, title: No attacks from the air}

# Who decides on a plan, by which rule, and how long they have (the window).
procedure: {name: parties, members: [kyiv, moscow], rule: {unanimous: true}, window: 8d}

plans:
  truce: {title: A truce in the air, terms: {truce.air: true}}

script:
  - {at: day 1 15:00, propose: truce, by: london}
  - {at: day 1 21:00, say: We have read it, by: kyiv}
  - {at: day 2 09:00, consent: truce, by: moscow}
  # cut: {from: rome, to: oslo} drops messages from Rome to Oslo, but not those from Oslo to Rome.
  # Keep settle: false. It makes the next step follow at once, before any node notices the cut.
  - {at: day 3 09:00, cut: {from: kyiv, to: paris}, settle: false}
  - {at: day 3 09:00, consent: truce, by: kyiv}
  - {at: day 3 11:00, crash: paris} # the leader crashes, and stays down
  - {at: day 5 09:00, heal: everything} # all links work again
