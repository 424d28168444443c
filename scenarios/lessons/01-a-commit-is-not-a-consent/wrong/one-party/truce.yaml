format: 2
scenario: truce
title: All nodes have stored the plan
about: |
  London proposes a truce. The nodes of all five capitals store the proposal. The procedure asks Kyiv and Moscow.
start: 2025-03-03T09:00:00Z
horizon: 12d

# one node each; three of the five are a majority
capitals: [london, paris, warsaw, kyiv, moscow]

terms:
  truce.air: {flag: true, title: No attacks from the air}

procedure: {name: parties, members: [kyiv, moscow], rule: {unanimous: true}, window: 10d}

plans:
  truce: {title: A truce in the air, terms: {truce.air: true}}

script:
  - {at: 6h, propose: truce, by: london}
  - {at: 1d, consent: truce, by: kyiv}

expect:
  - {plan: truce, outcome: adopted}
