scenario: bridge
title: The link between Kyiv and Washington fails
about: |
  London, Paris and Kyiv draft an offer while one link is cut.
start: 2025-03-03T09:00:00Z
horizon: 9d # how long the run lasts

# Each capital runs one node.
capitals: [london, paris, rome, washington, kyiv]

terms: # what the capitals negotiate about (not Raft terms)
  ceasefire: {flag: true, title: An offer of a ceasefire}
  backstop:  {flag: true, title: A backstop}

# Who decides on a plan, by which rule, and how long they have (the window).
procedure: {name: drafting, members: [london, paris, kyiv], rule: {unanimous: true}, window: 6d}

plans:
  offer: {title: An offer of a ceasefire, terms: {ceasefire: true}}

script:
  - {at: day 1 09:00, chair: washington}
  - {at: day 1 21:00, propose: offer, by: london} # version 1, and London's consent to it
  - {at: day 2 09:00, cut: [kyiv, washington]} # in both directions
  - {at: day 3 09:00, say: Without a backstop it does not hold, by: kyiv}
  - {at: day 4 09:00, amend: offer, by: paris, set: {backstop: true}} # version 2, and Paris's consent to it
  - {at: day 4 15:00, consent: offer, by: london}

