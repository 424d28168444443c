rules:
  a: {yes: 0} # error: rules.a.yes: 0 is not allowed
  b: {yes: all} # error: rules.b.yes: "all" is not a whole number
  c: {weight: 3} # error: rules.c.of: "of" is missing or empty: write the name of a weight: votes
  d: {weight: 3, of: vote} # error: rules.d.of: there is no weight "vote"; … did you mean votes?
  e: {share: 155%} # error: rules.e.share: a share must be at most 1, or 100%: write a share such as 0.55 or 55%, not 155%
  f: {share: most} # error: rules.f.share: "most" is not a number; write a share such as 55%, 0.55, 2/3
  g: {share: 0} # error: rules.g.share: a share must be more than 0
  h: {consent_of: []} # error: rules.h.consent_of: name one capital or more
  i: {no_objection_from: rome} # error: rules.i.no_objection_from: there is no capital or group "rome"
  j: {unanimous: false} # error: rules.j.unanimous: false has no meaning here; leave the key out
  k: {unanimus: true} # error: rules.k.unanimus: unknown key "unanimus"; a rule can have …
  l: {all: []} # error: rules.l.all: "all" must have a list of one rule or more
  m: {all: [n]}
  n: {any: [m, {yes: 1}]} # error: rules.n.any[0]: m refers to itself: m > n > m
  o: {all: [nowhere]} # error: rules.o.all[0]: there is no rule "nowhere"; write a, b, c, consensus, d, e, f, g, h, i, j, k, l, m
  p: {} # error: rules.p: the rule requires nothing: write a rule such as {yes: 9}; possible keys: yes, weight, share, of, among, consent_of
  q: {yes: 1, of: votes} # error: rules.q.of: "of" belongs to weight or share
  r: [yes] # error: rules.r: a rule must be a mapping such as {yes: 9}, or the name of a rule, but this is a list
  s: {weight: -1, of: votes} # error: rules.s.weight: the weight that a rule requires must be more than 0
  t: {share: 1/0} # error: "1/0" is not allowed: a fraction must be from 0 to 1
  u: {share: 50%, of: seats} # error: rules.u.of: there is no weight "seats"
  v: {share: 55.55555%} # error: "55.55555%" has more than four decimal places
---
rules: {a: {yes: 0}} # error: rules.a.yes: 0 is not allowed
procedures: {way: {stages: [{rule: {yes: 1, any: [a]}}]}}
---
capitals: {london: , paris: , kyiv: , moscow: , ankara: }
rules: {a: {weight: 3}} # error: rules.a.of: "of" is missing or empty: write a name, such as votes, and write under each capital how many votes it has
---
procedures:
  a: {} # error: procedures.a: a procedure must be a mapping with a rule, or with stages; write a: {rule: unanimous, window: 7d}
  b: {stages: []} # error: procedures.b.stages: a procedure needs one stage or more
  c: {stages: [{members: [london, paris], rule: {yes: 3}}]} # error: c.stages[0].rule: in stage "1": the rule (3 or more consent) can never be won
  d: {stages: [{members: [london], rule: {consent_of: paris}}]} # error: d.stages[0].rule: in stage "1": consent_of names paris, which is not one of the members that vote
  e: {stages: [{members: [london, ankara], rule: consensus}]} # error: e.stages[0].members: ankara is an observer
  f: {stages: [{rule: {yes: 1}, name: x}, {rule: {yes: 1}, name: x}]} # error: f.stages[1]: the procedure has two stages called "x"
  g: {stages: [{rule: {yes: 1}, window: 0d}, {rule: {yes: 1}, silence: gold}, {rule: {yes: 1}, decides: late}]} # error: stages[0].window: this must be more than 0 & "gold" is not a known meaning of silence & "late" is not a known time to decide
  h: {stages: [{members: london}], on_amendment: return} # error: h.stages[0].rule: "rule" is missing or empty & "return" is not a known way of going on after an amendment; write restart or stay
  i: {stages: {rule: {yes: 1}}, proposers: ankara, amenders: [londn]} # error: i.proposers: ankara is an observer & i.amenders[0]: there is no capital or group "londn"
  j: {stages: [{rule: {weight: 4, of: votes}}]} # error: can never be won
  k: {stages: [{rule: {yes: 1}, member: london}]} # error: k.stages[0].member: unknown key "member"; a stage can have …
  l: [x] # error: procedures.l: a procedure must be a mapping
  m: {stages: [first]} # error: procedures.m.stages[0]: a stage must be a mapping
  n: {stages: [{rule: {yes: 1}, window: 5}]} # error: 5 has no unit: write 5min, 5h or 5d
  o: {stages: [{members: [rome], rule: {yes: 1}}]} # error: o.stages[0].members[0]: there is no capital or group "rome"
  p: {stages: [{members: [], rule: {yes: 1}}]} # error: p.stages[0].members: name one capital or more
plans:
