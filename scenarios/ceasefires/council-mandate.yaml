format: 2
scenario: council-mandate
title: "Golan 1974: a six-month mandate is renewed"
about: |
  In 1974 the Security Council sends observers to the Golan for six months, and renews their mandate before it ends. Two
  members take no part in the votes, but are still bound. An objection from one permanent member would have ended
  the mission. Hypothetical: the renewal follows the rule of the first vote; in fact the Council adopts a new resolution.
sources:
  - Resolution 350 of 31 May 1974, adopted by 13 votes to none; Beijing and Baghdad did not take part
  - Resolution 363 of 29 November 1974, adopted in the same way
start: 1974-05-31
horizon: 250d
capitals:
  beijing:
  london:
  moscow:
  paris:
  washington:
  baghdad:
  canberra:
  jakarta:
  lima:
  minsk:
  nairobi:
  nouakchott:
  san-jose:
  vienna:
  yaounde:
groups:
  permanent: [beijing, london, moscow, paris, washington]
  in-favour: [moscow, paris, washington, canberra, jakarta, lima, minsk, nairobi, nouakchott, san-jose, vienna, yaounde]
procedures:
  council:
    binds: everyone
    stages: [{rule: {yes: 9, no_objection_from: permanent}, decides: at-close, window: 1d}]
plans:
  observers: {title: The Disengagement Observer Force, lasts: 1974-11-30}
script:
  - {at: 1h, propose: observers, by: london}
  - {at: 2h, consent: observers, by: in-favour}
  - {at: 1974-11-29, extend: observers, for: 1975-05-31, by: [london, in-favour]}
expect:
  - {plan: observers, outcome: adopted, within: 2d}
  - {bound: [beijing, baghdad], to: observers}
  - {plan: observers, agreement: in-force, at: 1974-12-02}
  - {plan: observers, agreement: in-force}
