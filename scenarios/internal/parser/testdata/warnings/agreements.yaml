start: 2025-03-01
procedures:
  way: {stages: [{members: [kyiv, moscow], rule: unanimous}]}
terms: {truce: {flag: true}, length: {duration: any}, pause: {duration: any}}
plans:
  a: {terms: {truce: true, length: 14d}} # warning: plans.a: the agreement has no end date; if the term "length" is its duration, add "lasts: length"
  b: {terms: {truce: true, pause: 14d}, lasts: forever}
  c: {title: x, lasts: 2025-02-20} # warning: plans.c.lasts: the agreement expires as soon as it is adopted & plans.c.lasts: 2025-02-20 is before the
  d: {title: x, starts: 2025-02-01} # warning: plans.d.starts: 2025-02-01 is before the scenario … use a later date
  e: {title: x, lasts: {plan: b, is: in-force}} # warning: plans.e.lasts: the agreement lasts only while one of these conditions is true
  f: {title: x, lasts: {plan: b, is: in-force, not: true}}
  g: {title: x, collapses_after: 2} # warning: plans.g.collapses_after: accusations are not verified, so any party can end the agreement
  h: {title: x, excludes_after: 2, verified_by: ankara}
  i: {title: x, verified_by: [kyiv, paris]} # warning: plans.i.verified_by: kyiv can block accusations against itself; use
  j: {title: x, verified_by: {members: [kyiv, moscow, paris], rule: {yes: 2}}}
  k:
    title: x
    steps:
      one: {by: kyiv, requires: two} # warning: plans.k.steps.one.requires: obligation "one" can never become due
      two: {by: moscow, requires: [one]}
      three: {by: kyiv, requires: three}
      four: {by: kyiv, requires: {step: five, is: late, not: true}}
      five: {by: moscow, requires: {step: four, is: late, not: true}}
      six: {by: paris} # warning: plans.k.steps.six.by: this obligation does not apply because paris is not a party to "k"; add
script:
  - {at: 0h, propose: a, by: kyiv}
  - {at: 0h, propose: b, by: kyiv}
  - {at: 0h, propose: c, by: kyiv}
  - {at: 0h, propose: d, by: kyiv}
  - {at: 0h, propose: e, by: kyiv}
  - {at: 0h, propose: f, by: kyiv}
  - {at: 0h, propose: g, by: kyiv}
  - {at: 0h, propose: h, by: kyiv}
  - {at: 0h, propose: i, by: kyiv}
  - {at: 0h, propose: j, by: kyiv}
  - {at: 0h, propose: k, by: kyiv}
  - {at: 1d, do: one, by: moscow} # warning: script[11].by: a move in this step will be refused: only kyiv can make this move
  - {at: 1d, confirm: one, by: ankara} # warning: script[12].by: a move in this step will be refused: no capital can make this move (voting on an obligation or accusation requires "verified_by"
  - {at: 1d, report: shots, of: h, against: kyiv, by: moscow}
  - {at: 1d, confirm: shots, by: ankara}
  - {at: 1d, confirm: shots fired, by: ankara} # warning: script[15].by: a move in this step will be refused: no accusation matches "shots fired"
  - {at: 1d, report: raid, of: h, against: kyiv, by: london} # warning: script[16].by: a move in this step will be refused: only ankara, kyiv and moscow can make this move
  - {at: 1d, confirm: shots, of: h, by: moscow} # warning: script[17].by: a move in this step will be refused: only ankara can make this move
---
capitals:
  london: {policy: {needs: [{force: {set: true}}, {force: {set: false}}]}}
  paris: {policy: {needs: [{truce: true}]}} # it proposes both plans, so it consents
  kyiv: {policy: {needs: [{truce: true}, {force: un}]}} # warning: capitals.kyiv.policy.needs[0]: kyiv needs "truce", but plan "small" never sets that term, so kyiv will never consent to it
  moscow: {policy: {needs: [{length: 14d}]}} # an amendment sets it
  ankara: {role: observer, policy: {needs: [{truce: true}]}} # warning: ankara is an observer
terms: {truce: {flag: true}, force: {choice: [un, none]}, length: {duration: any}}
procedures: {way: {stages: [{rule: {yes: 2}}]}}
plans: {peace: {terms: {truce: true, force: un, length: 14d}, lasts: length}, small: {terms: {force: un}}}
script:
  - {at: 0h, propose: peace, by: paris}
  - {at: 0h, propose: small, by: paris}
  - {at: 1d, amend: small, set: {length: 14d}, by: london}
