format: 2
scenario: term
title: Three of five nodes have stored it
about: |
  Paris consents to a truce. Some days later three of the five nodes have stored this. Then two of them crash.
start: 2025-03-03T09:00:00Z
horizon: 12d

# The first capital in the list starts as the leader.
capitals: [paris, london, warsaw, kyiv, moscow]

terms:
  truce.air: {flag: true, title: No attacks from the air}

procedure: {name: parties, members: [paris, moscow], rule: {unanimous: true}, window: 10d}

plans:
  truce: {title: A truce in the air, terms: {truce.air: true}}

machines: # Raft gets this long after each step, unless the step has "settle: false"
  settle_within: 10s

script:
  - {at: day 1 15:00, propose: truce, by: london}
  - {at: day 1 21:00, consent: truce, by: moscow}
  # These cuts decide who wins the elections of days 3 and 4.
  - {at: day 2 09:00, cut: [[london, warsaw], [london, kyiv], [warsaw, kyiv]]}
  # Raft term 2: Paris leads, and consents. Only London gets the entry. (only: entries lets votes and heartbeats through.)
  - {at: day 2 09:00, cut: {from: paris, to: [warsaw, kyiv, moscow]}, only: entries, settle: false}
  - {at: day 2 09:00, consent: truce, by: paris}
  # Term 3: Paris and London crash. Moscow leads. Nobody gets its entry.
  - {at: day 3 09:00, cut: {from: moscow, to: [warsaw, kyiv]}, only: entries, settle: false}
  - {at: day 3 09:00, crash: [paris, london]}
  # Term 4: Moscow crashes. Paris leads again. The nodes after "to" do not get its entries.
  - {at: day 4 09:00, crash: moscow, settle: false}
  - {at: day 4 09:00, heal: paris, settle: false}
  - {at: day 4 09:00, cut: {from: paris, to: [london]}, only: entries, settle: false} # change this
  - {at: day 4 09:00, restart: [paris, london]}
  # Paris and Warsaw crash, and Moscow restarts.
  - {at: day 5 09:00, crash: [paris, warsaw], settle: false}
  - {at: day 5 09:00, heal: everything, settle: false}
  - {at: day 5 09:00, restart: moscow}
