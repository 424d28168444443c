format: 2
scenario: linked
title: An exchange and a truce
about: |
  Kyiv wants both texts or neither.
start: 2025-03-03T09:00:00Z
horizon: 14d

capitals:
  ankara: {role: mediator}
  kyiv:   {role: belligerent}
  # This policy decides what Moscow does. The check replaces it, so do not change this line.
  moscow: {role: belligerent, policy: {replies_in: 1d..2d, red_lines: [{truce.air: true}]}}

terms:
  prisoners: {quantity: 0..500, unit: people, title: Prisoners exchanged on each side}
  truce.air: {flag: true, title: No attacks from the air}

procedure: {name: parties, members: [kyiv, moscow], rule: {unanimous: true}, window: 10d}

plans:
  exchange: {title: An exchange of prisoners, terms: {prisoners: 100}}
  truce:    {title: A truce in the air, terms: {truce.air: true}}

script:
  - {at: 6h, propose: exchange, by: ankara}
  - {at: 7h, propose: truce, by: ankara}
  - {at: 1d, consent: exchange, by: kyiv, if: {plan: truce, is: adopted}}
  - {at: 1d, consent: truce, by: kyiv}
