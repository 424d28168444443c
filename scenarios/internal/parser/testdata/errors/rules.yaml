rules:
  a: {yes: 0} # error: rules.a.yes: 0 is out of range
  b: {yes: all} # error: rules.b.yes: "all" is not a whole number
  c: {weight: 3} # error: rules.c.of: "of" is missing or empty; expected a weight name: votes
  d: {weight: 3, of: vote} # error: rules.d.of: unknown weight "vote" … did you mean "votes"?
  e: {share: 155%} # error: rules.e.share: invalid share "155%"; expected at most 1 (100%), such as 0.55 or 55%
  f: {share: most} # error: rules.f.share: "most" is not a number; expected a share such as 55%, 0.55, 2/3
  g: {share: 0} # error: rules.g.share: a share must be greater than 0
  h: {consent_of: []} # error: rules.h.consent_of: expected at least one capital
  i: {no_objection_from: rome} # error: rules.i.no_objection_from: unknown capital or group "rome"
  j: {unanimous: false} # error: rules.j.unanimous: false is not allowed here; remove the key instead
  k: {unanimus: true} # error: rules.k.unanimus: unknown key "unanimus" in a rule (available:
  l: {all: []} # error: rules.l.all: "all" needs a list of at least one rule
  m: {all: [n]}
  n: {any: [m, {yes: 1}]} # error: rules.n.any[0]: m refers to itself: m > n > m
  o: {all: [nowhere]} # error: rules.o.all[0]: unknown rule "nowhere" (available: a, b, c, consensus, d, e, f, g, h, i, j, k, l, m
  p: {} # error: rules.p: the rule has no requirements; add one, such as {yes: 9} (available keys: yes, weight, share, of, among, consent_of
  q: {yes: 1, of: votes} # error: rules.q.of: "of" requires "weight" or "share"
  r: [yes] # error: rules.r: a rule must be a rule name or a mapping such as {yes: 9}, not a list
  s: {weight: -1, of: votes} # error: rules.s.weight: the required weight must be greater than 0
  t: {share: 1/0} # error: invalid fraction "1/0": must be between 0 and 1
  u: {share: 50%, of: seats} # error: rules.u.of: unknown weight "seats"
  v: {share: 55.55555%} # error: "55.55555%" has more than four decimal places
---
rules: {a: {yes: 0}} # error: rules.a.yes: 0 is out of range
procedures: {way: {stages: [{rule: {yes: 1, any: [a]}}]}}
---
capitals: {london: , paris: , kyiv: , moscow: , ankara: }
rules: {a: {weight: 3}} # error: rules.a.of: "of" is missing or empty; expected a weight name such as "votes", defined for each capital with
---
procedures:
  a: # error: procedures.a: a procedure must be a mapping with "rule" or "stages"; use a: {rule: unanimous, window: 7d}
  b: {stages: []} # error: procedures.b.stages: a procedure needs at least one stage
  c: {stages: [{members: [london, paris], rule: {yes: 3}}]} # error: c.stages[0].rule: in stage "1": the rule (3 or more consent) can never be met
  d: {stages: [{members: [london], rule: {consent_of: paris}}]} # error: d.stages[0].rule: in stage "1": consent_of lists paris, which is not a voting member
  e: {stages: [{members: [london, ankara], rule: consensus}]} # error: e.stages[0].members: ankara is an observer
  f: {stages: [{rule: {yes: 1}, name: x}, {rule: {yes: 1}, name: x}]} # error: procedures.f.stages[1]: duplicate stage name "x"
  g: {stages: [{rule: {yes: 1}, window: 0d}, {rule: {yes: 1}, silence: gold}, {rule: {yes: 1}, decides: late}]} # error: procedures.g.stages[0].window: expected a positive duration & "gold" (available: absent, consent); an objection requires an explicit move; use "silence: & unknown decision mode "late" (available: when-won, at-close, fails-at-deadline)
  h: {stages: [{members: london}], on_amendment: return} # error: h.stages[0].rule: "rule" is missing or empty & unknown amendment mode "return" (available: restart, stay)
  i: {stages: {rule: {yes: 1}}, proposers: ankara, amenders: [londn]} # error: i.proposers: ankara is an observer & procedures.i.amenders[0]: unknown capital or group "londn"
  j: {stages: [{rule: {weight: 4, of: votes}}]} # error: can never be met
  k: {stages: [{rule: {yes: 1}, member: london}]} # error: procedures.k.stages[0].member: unknown key "member" in a stage (available:
  l: [x] # error: procedures.l: a procedure must be a mapping
  m: {stages: [first]} # error: procedures.m.stages[0]: a stage must be a mapping
  n: {stages: [{rule: {yes: 1}, window: 5}]} # error: 5 has no unit; use 5min, 5h or 5d
  o: {stages: [{members: [rome], rule: {yes: 1}}]} # error: procedures.o.stages[0].members[0]: unknown capital or group "rome"
  p: {stages: [{members: [], rule: {yes: 1}}]} # error: procedures.p.stages[0].members: expected at least one capital
plans:
