terms:
  a: {} # error: terms.a: a term must have exactly one of the keys flag, choice, quantity, duration and set
  b: {flag: true, choice: [x, y]} # error: terms.b: a term must have exactly one of the keys
  c: {flag: false} # error: terms.c.flag: false has no meaning here; leave the key out
  d: {choice: [x]} # error: terms.d.choice: a choice needs two options or more
  e: {choice: [x, x]} # error: terms.e.choice[1]: x is given twice
  f: {quantity: 5} # error: terms.f.quantity: "5" is not a range: write the least and the greatest value, such as 0..90
  g: {quantity: 5..1} # error: terms.g.quantity: 5 is more than 1
  h: {quantity: 0..x} # error: terms.h.quantity: "x" is not a number
  i: {quantity: 0..10, step: 0} # error: terms.i.step: a step must be more than 0
  j: {quantity: 0..10, step: 11} # error: terms.j.step: a step must not be more than the difference between 0 and 10
  k: {duration: [1d, 1x]} # error: terms.k.duration[1]: "1x" is not a duration
  l: {duration: []} # error: terms.l.duration: list one duration or more, or write duration: any
  m: {set: [london, rome]} # error: terms.m.set[1]: there is no capital or group "rome"
  n: {flag: true, step: 3, unit: people} # error: only a quantity can have a step & only a quantity can have a unit
  o: {flag: true, reserved_to: [ankara]} # error: terms.o.reserved_to: ankara is an observer
  p: {choise: [x, y]} # error: terms.p.choise: unknown key "choise"; a term can have flag, choice
  q: flag # error: terms.q: a term must be a mapping
  r: {duration: [1d, 24h]} # error: terms.r.duration[1]: 1d is given twice
  u: {choice: {x: X}} # error: terms.u.choice: a choice needs two options or more
  v: {choice: {x: [X], y: Y}} # error: terms.v.choice.x: one word or text goes here, not a list
  s: {set: []} # error: terms.s.set: name one capital or more
  "t t": {flag: true} # error: terms."t t": a name must consist
plans:
---
plans:
  a: {terms: {truce: maybe}} # error: plans.a.terms.truce: this must be true or false, not "maybe"
  b: {terms: {force: unn}} # error: plans.b.terms.force: force takes one of none, un, coalition, not "unn"; did you mean un?
  c: {terms: {troops: 500}} # error: troops goes from 0 in steps of 1000: 500 is between two steps
  d: {terms: {troops: 31000}} # error: troops takes 0 to 30000, not 31000
  e: {terms: {troops: "1,000"}} # error: plans.e.terms.troops: "1,000" has two meanings: write 1 or 1000
  f: {terms: {length: 15d}} # error: length takes one of 14d, 30d, not 15d
  g: {terms: {length: long}} # error: plans.g.terms.length: "long" is not a duration
  h: {terms: {guards: [kyiv]}} # error: guards cannot contain kyiv, only these capitals: london, paris
  i: {terms: {guards: [lodnon]}} # error: plans.i.terms.guards[0]: there is no capital or group "lodnon"; … did you mean london?
  j: {terms: {forse: un}} # error: plans.j.terms.forse: there is no term "forse"; write force … did you mean force?
  k: {terms: {truce: }} # error: plans.k.terms.truce: a value is missing here
  l: {terms: {force: [un]}} # error: plans.l.terms.force: one word or text goes here, not a list
  m: {terms: [truce]} # error: plans.m.terms: this must be a mapping such as {force: un}
  n: {terms: {truce: true, truce: false}} # error: the key "truce" is given twice
---
deals:
  requires: # error: deals.requires: unknown key "requires"; deals can have require; did you mean require?
  require:
    - {if: {force: un}, then: {troops: ">= 5000"}}
    - {if: {forse: un}, then: {truce: true}} # error: deals.require[1].if.forse: there is no term "forse"; … did you mean force?
    - {if: {force: una}, then: {truce: true}} # error: deals.require[2].if.force: force takes one of … did you mean un?
    - {if: {force: un}, than: {truce: true}} # error: deals.require[3].than: unknown key "than"; … did you mean then?
    - {then: {truce: true}} # error: deals.require[4].if: "if" is missing or empty: write which deals the condition is about
    - {if: {force: un}, then: {}} # error: deals.require[5].then: name a term and a value
    - {if: {truce: ">= 2"}, then: {troops: "<= x"}} # error: deals.require[6].if.truce: truce is a flag, so it cannot be compared with < or > & "x" is not a number
    - force # error: deals.require[7]: a condition for deals must be a mapping, not "force"; possible keys: if and
---
deals: [force] # error: deals: deals must be a mapping, not a list; possible keys: require
