format: 2
scenario: linked
title: An exchange and a truce
about: |
  Kyiv wants both plans or neither.
start: 2025-03-03T09:00:00Z
horizon: 14d # how long the run lasts

capitals:
  ankara: {role: mediator}
  kyiv:   {role: belligerent}
  # Moscow answers by itself, after one to two days. It says no to a plan that contains one of its red_lines.
  # The check tries other red lines, so do not change this line.
  moscow: {role: belligerent, policy: {replies_in: 1d..2d, red_lines: [{truce.air: true}]}}

terms: # what the capitals negotiate about (not Raft terms)
  prisoners: {quantity: 0..500, unit: people, title: Prisoners exchanged on each side}
  truce.air: {flag: true, title: No attacks from the air}

# Who decides on a plan, by which rule, and how long they have (the window).
procedure: {name: parties, members: [kyiv, moscow], rule: {unanimous: true}, window: 10d}

plans:
  exchange: {title: An exchange of prisoners, terms: {prisoners: 100}}
  truce:    {title: A truce in the air, terms: {truce.air: true}}

script:
  - {at: day 1 15:00, propose: exchange, by: ankara}
  - {at: day 1 16:00, propose: truce, by: ankara}
  - {at: day 2 09:00, consent: exchange, by: kyiv, if: {consented: moscow}}
  - {at: day 2 09:00, consent: truce, by: kyiv, if: {consented: moscow}}
