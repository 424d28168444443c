format: 2
scenario: sides
title: The network splits before Washington consents
about: |
  A truce needs the consents of Kyiv and Washington. The network is partitioned from day 3 to day 9.
start: 2025-03-03T09:00:00Z
horizon: 12d # how long the run lasts

# Washington is the first, so its node is the leader
capitals: [washington, paris, london, kyiv, warsaw]

terms: # what the capitals negotiate about (not Raft terms)
  truce.air: {flag: true, title: No attacks from the air}

# Who decides on a plan, by which rule, and how long they have (the window).
procedure: {name: parties, members: [kyiv, washington], rule: {unanimous: true}, window: 6d12h}

plans:
  truce: {title: A truce in the air, terms: {truce.air: true}}

script:
  - {at: day 1 21:00, propose: truce, by: london}
  - {at: day 2 09:00, consent: truce, by: kyiv}
  - {at: day 3 09:00, partition: [[washington, paris, warsaw], [london, kyiv]]} # each inner list is one group
  - {at: day 4 09:00, consent: truce, by: washington}
  - {at: day 9 09:00, heal: everything} # all links work again
