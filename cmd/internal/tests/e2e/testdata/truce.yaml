scenario: truce
title: A one-month truce
about: |
  London and Paris put a limited truce to Kyiv and Moscow. Moscow vetoes the force that would watch over it; an
  amendment takes the force out, and the question is whether the veto goes with it.
start: 2025-03-02T15:00:00Z
horizon: 30d

capitals:
  london: {role: mediator}
  paris: {role: mediator}
  kyiv: {role: belligerent}
  moscow: {role: belligerent}
  washington: {role: guarantor}
  ankara: {role: observer}

terms:
  truce.air: {flag: true, title: No attacks from the air}
  truce.duration: {duration: [14d, 30d, 60d]}
  force: {choice: [none, un, coalition, nato]}

procedures:
  plan:
    stages:
      - {name: drafting, members: [london, paris, kyiv], rule: {unanimous: true}, window: 5d}
      - name: parties
        members: [kyiv, moscow, washington]
        rule: {consent_of: [kyiv, moscow], no_objection_from: [washington]}
        window: 20d
        decides: at-close

plans:
  truce:
    title: The Paris text
    terms: {truce.air: true, truce.duration: 30d, force: coalition}
    lasts: truce.duration

script:
  - {at: 0h, propose: truce, by: paris}
  - {at: 6h, consent: truce, by: [london, kyiv]}
  - {at: 2d, veto: truce, by: moscow, citing: force, saying: No troops of NATO countries}
  - {at: 3d, amend: truce, by: london, set: {force: none}}
  - {at: 4d, consent: truce, by: [paris, kyiv]}
  - {at: 5d, consent: truce, by: [kyiv, moscow, washington]}

expect:
  - {plan: truce, outcome: adopted, version: 2, within: 10d}
