format: 2
scenario: lamps
title: Nine members vote about a lighthouse
about: |
  There are four votes and two rules. The plans and the votes are invented.
start: 2025-06-02T10:00:00Z
horizon: 5d # how long the run lasts

capitals: [london, moscow, paris, accra, athens, dublin, lima, oslo, seoul]

groups:
  permanent: [london, moscow, paris]

terms: # what the capitals negotiate about (not Raft terms)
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

# The four votes. To change an answer, move the member to another "by" list,
# or change the verb of its step: consent, object or abstain.
script:
  - {at: day 1 10:00, propose: lamp, by: seoul} # proposing a plan counts as consenting to it
  - {at: day 1 11:00, consent: lamp, by: [london, paris, athens, lima]}
  - {at: day 1 11:00, abstain: lamp, by: [moscow]}
  - {at: day 1 11:00, object: lamp, by: [accra, dublin, oslo]}

  - {at: day 2 10:00, propose: tower, by: athens}
  - {at: day 2 11:00, consent: tower, by: [london, moscow, accra, dublin, lima, oslo, seoul]}
  - {at: day 2 11:00, abstain: tower, by: [paris]}

  - {at: day 3 10:00, propose: fee, by: lima}
  - {at: day 3 11:00, consent: fee, by: [accra, moscow, oslo]}
  - {at: day 3 11:00, object: fee, by: [london, paris]}
  - {at: day 3 11:00, abstain: fee, by: [athens, dublin, seoul]}

  - {at: day 4 10:00, propose: date, by: oslo}
  - {at: day 4 11:00, consent: date, by: [london, paris, accra, dublin, lima]}
  - {at: day 4 11:00, object: date, by: [moscow]}
  - {at: day 4 11:00, abstain: date, by: [athens, seoul]}
