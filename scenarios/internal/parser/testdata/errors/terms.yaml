terms:
  a: {} # error: terms.a: a term must have exactly one of the keys flag, choice, quantity, duration and set
  b: {flag: true, choice: [x, y]} # error: terms.b: a term must have exactly one of the keys
  c: {flag: false} # error: terms.c.flag: false is not allowed here; remove the key instead
  d: {choice: [x]} # error: terms.d.choice: a choice needs at least two options
  e: {choice: [x, x]} # error: terms.e.choice[1]: x is listed twice
  f: {quantity: 5} # error: terms.f.quantity: invalid range "5"; specify a minimum and maximum, such as 0..90
  g: {quantity: 5..1} # error: terms.g.quantity: invalid range: 5 is greater than 1
  h: {quantity: 0..x} # error: terms.h.quantity: "x" is not a number
  i: {quantity: 0..10, step: 0} # error: terms.i.step: "step" must be greater than 0
  j: {quantity: 0..10, step: 11} # error: terms.j.step: "step" cannot exceed the difference between 0 and 10
  k: {duration: [1d, 1x]} # error: terms.k.duration[1]: invalid duration "1x"; use a value
  l: {duration: []} # error: terms.l.duration: expected at least one duration, or "duration: any"
  m: {set: [london, rome]} # error: terms.m.set[1]: unknown capital or group "rome"
  n: {flag: true, step: 3, unit: people} # error: "step" only applies to quantities; remove it & "unit" only applies to quantities; remove it
  o: {flag: true, reserved_to: [ankara]} # error: terms.o.reserved_to: ankara is an observer
  p: {choise: [x, y]} # error: terms.p.choise: unknown key "choise" in a term (available: flag, choice
  q: flag # error: terms.q: a term must be a mapping
  r: {duration: [1d, 24h]} # error: terms.r.duration[1]: 1d is listed twice
  u: {choice: {x: X}} # error: terms.u.choice: a choice needs at least two options
  v: {choice: {x: [X], y: Y}} # error: terms.v.choice.x: expected a single value, got a list
  s: {set: []} # error: terms.s.set: expected at least one capital
  "t t": {flag: true} # error: terms."t t": invalid name "t t"
plans:
format: 1
---
plans:
  a: {terms: {truce: maybe}} # error: plans.a.terms.truce: expected true or false, got "maybe"
  b: {terms: {force: unn}} # error: plans.b.terms.force: force must be one of none, un, coalition, not "unn"; did you mean "un"?
  c: {terms: {troops: 500}} # error: troops starts at 0 and increases in steps of 1000, so it cannot be 500
  d: {terms: {troops: 31000}} # error: troops must be between 0 and 30000, not 31000
  e: {terms: {troops: "1,000"}} # error: plans.e.terms.troops: "1,000" is ambiguous; use 1 or 1000
  f: {terms: {length: 15d}} # error: length must be one of 14d, 30d, not 15d
  g: {terms: {length: long}} # error: plans.g.terms.length: invalid duration "long"; use a value
  h: {terms: {guards: [kyiv]}} # error: guards cannot contain kyiv (allowed capitals: london, paris
  i: {terms: {guards: [lodnon]}} # error: plans.i.terms.guards[0]: unknown capital or group "lodnon" … did you mean "london"?
  j: {terms: {forse: un}} # error: plans.j.terms.forse: unknown term "forse" (available: force … did you mean "force"?
  k: {terms: {truce: }} # error: plans.k.terms.truce: missing value
  l: {terms: {force: [un]}} # error: plans.l.terms.force: expected a single value, got a list
  m: {terms: [truce]} # error: plans.m.terms: expected a mapping such as {force: un}
  n: {terms: {truce: true, truce: false}} # error: duplicate key "truce"
format: 1
---
deals:
  requires: # error: deals.requires: unknown key "requires" in deals (available: require); did you mean "require"?
  require:
    - {if: {force: un}, then: {troops: ">= 5000"}}
    - {if: {forse: un}, then: {truce: true}} # error: deals.require[1].if.forse: unknown term "forse" … did you mean "force"?
    - {if: {force: una}, then: {truce: true}} # error: deals.require[2].if.force: force must be one of … did you mean "un"?
    - {if: {force: un}, than: {truce: true}} # error: deals.require[3].than: unknown key "than" … did you mean "then"?
    - {then: {truce: true}} # error: deals.require[4].if: "if" is missing or empty; expected the deals this constraint applies to
    - {if: {force: un}, then: {}} # error: deals.require[5].then: expected a term and a value
    - {if: {truce: ">= 2"}, then: {troops: "<= x"}} # error: deals.require[6].if.truce: term "truce" is a flag and cannot be compared with < or > & "x" is not a number
    - force # error: deals.require[7]: a constraint must be a mapping, not "force" (available keys: if
---
deals: [force] # error: deals: deals must be a mapping, not a list (available keys: require)
