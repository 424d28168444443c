format: 2
scenario: colombia-2016
title: "Colombia 2016: voters reject one agreement, Congress approves the next"
about: |
  The government and the FARC sign twice. The first agreement fails in a referendum, by less than half a percent. The
  second is put to Congress. The weapons are due 180 days after it enters into force. Both sides move that date, so here
  the obligation is fulfilled late. Hypothetical: the agreement itself sets no later date.
sources:
  - Final agreement, signed on 26 September 2016; referendum of 2 October 2016
  - New final agreement, signed on 24 November 2016; votes of Congress on 29 and 30 November 2016
  - United Nations Mission in Colombia, certificate on the weapons, 26 June 2017
start: 2016-09-26
horizon: 280d
capitals:
  bogota: {name: Government of Colombia, role: belligerent}
  farc: {name: FARC, role: belligerent}
  voters: {name: The voters}
  congress:
  un-mission: {name: United Nations Mission, role: observer}
procedures:
  referendum:
    stages:
      - {name: signature, members: [bogota, farc], rule: unanimous}
      - {name: voters, members: voters, rule: unanimous, window: 2016-10-02}
  ratification:
    stages:
      - {name: signature, members: [bogota, farc], rule: unanimous}
      - {name: congress, members: congress, rule: unanimous}
plans:
  first: {title: The first agreement, procedure: referendum}
  second:
    title: The new agreement
    procedure: ratification
    starts: 2016-12-01
    steps:
      weapons: {title: Weapons are handed in, by: farc, within: 180d, verified_by: un-mission}
script:
  - {at: 0h, propose: first, by: bogota}
  - {at: 0h, consent: first, by: farc}
  - {at: 2016-10-02T21:00:00Z, object: first, by: voters}
  - {at: 2016-11-24, propose: second, by: bogota}
  - {at: 2016-11-24, consent: second, by: farc}
  - {at: 2016-11-30, consent: second, by: congress}
  - {at: 2017-06-26, do: weapons, by: farc}
  - {at: 2017-06-26, confirm: weapons, by: un-mission}
expect:
  - {plan: first, outcome: rejected}
  - {plan: second, outcome: adopted}
  - {plan: second, agreement: awaiting, at: 2016-11-30T12:00:00Z}
  - {bound: [bogota, farc, congress], to: second}
  - {step: weapons, is: late, at: 2017-06-01}
  - {step: weapons, is: done}
  - {plan: second, agreement: in-force}
