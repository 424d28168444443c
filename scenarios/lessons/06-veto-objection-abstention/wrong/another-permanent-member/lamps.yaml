format: 2
scenario: lamps
title: Nine members vote about a lighthouse
about: |
  There are four votes and two rules. The plans and the votes are invented.
start: 2025-06-02T10:00:00Z
horizon: 5d

capitals: [london, moscow, paris, accra, athens, dublin, lima, oslo, seoul]

groups:
  permanent: [london, moscow, paris]

terms:
  lamp:  {choice: [white, red], title: The colour of the lamp}
  tower: {quantity: 10..60, unit: metres}
  fee:   {quantity: 0..100, unit: dollars, title: A fee for passing the light}
  date:  {choice: [tuesday, thursday], title: The day of the next debate}

rules:
  substance: {yes: 5, no_objection_from: permanent}
  procedure: {yes: 5}

procedures: # at-close: nothing is decided before all nine have answered
  substance: {name: vote, rule: substance, decides: at-close, window: 12h}
  procedure: {name: vote, rule: procedure, decides: at-close, window: 12h}

plans:
  lamp:  {title: A red lamp, procedure: substance, terms: {lamp: red}}
  tower: {title: A tower of sixty metres, procedure: substance, terms: {tower: 60}}
  fee:   {title: A fee for passing, procedure: substance, terms: {fee: 20}}
  date:  {title: The day of the debate, procedure: procedure, terms: {date: thursday}}

script:
  - {at: 0h, propose: lamp, by: seoul} # the author of a proposal consents to it
  - {at: 1h, consent: lamp, by: [london, paris, athens, lima]}
  - {at: 1h, abstain: lamp, by: [moscow]}
  - {at: 1h, object: lamp, by: [accra, dublin, oslo]}

  - {at: 1d, propose: tower, by: athens}
  - {at: 1d1h, consent: tower, by: [london, moscow, accra, dublin, lima, oslo, seoul]}
  - {at: 1d1h, abstain: tower, by: [paris]}

  - {at: 2d, propose: fee, by: lima}
  - {at: 2d1h, consent: fee, by: [accra, moscow, oslo]}
  - {at: 2d1h, object: fee, by: [london, paris]}
  - {at: 2d1h, abstain: fee, by: [athens, dublin, seoul]}

  - {at: 3d, propose: date, by: oslo}
  - {at: 3d1h, consent: date, by: [london, paris, accra, dublin, lima]}
  - {at: 3d1h, object: date, by: [moscow]}
  - {at: 3d1h, abstain: date, by: [athens, seoul]}
