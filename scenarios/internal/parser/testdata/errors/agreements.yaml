start: 2025-03-01
plans:
  a: {requires: [b]}
  b: {requires: [a], lasts: 0h} # error: plans.b.lasts: expected a positive duration, such as 3d
  c: {requires: xx} # error: plans.c.requires: unknown plan or obligation "xx"
  d: {lasts: lenght} # error: plans.d.lasts: invalid agreement length "lenght"; expected … did you mean "length"?
  e: {lasts: truce} # error: plans.e.lasts: term "truce" is a flag
  f: {lasts: } # error: missing duration, such as 30d; for an agreement with no end date, remove "lasts"
  g: {lasts: 3 moons} # error: plans.g.lasts: invalid duration "3 moons"; use a value
  h: {starts: 31.4.2025} # error: invalid date "31.4.2025": that day does not exist
  i: {collapses_after: 0} # error: plans.i.collapses_after: 0 is out of range
  j: {collapses_after: {times: 0, within: 0d}} # error: plans.j.collapses_after.times: 0 is out of range; expected & plans.j.collapses_after.within: expected a positive duration
  k: {collapses_after: {within: 7d}} # error: plans.k.collapses_after.times: "times" is missing or empty; expected the number of violations
  l: {excludes_after: 0} # error: plans.l.excludes_after: 0 is out of range
  m: {extended_by: oslo} # error: plans.m.extended_by: unknown capital or group "oslo"
  n: {extended_by: {members: kyiv, rule: {yes: 2}}} # error: plans.n.extended_by: the rule (2 or more consent) can never be met
  o: {verified_by: {members: ankara, silence: consent}} # error: plans.o.verified_by.silence: unknown key "silence"
  p: {extended_by: {rule: consensus}} # error: plans.p.extended_by.members: "members" is missing
  q: {notice: soon} # error: plans.q.notice: invalid duration "soon"; use a value
  r: {steps: {hostages: {within: 3d}}} # error: plans.r.steps.hostages.by: "by" is missing or empty; expected the capital or capitals responsible for this obligation
  s: {steps: {soldiers: {by: parties}}}
  t: {steps: {peace: {by: kyiv}, hostages: {by: kyiv}, truce: {by: kyiv}, a: {by: kyiv}}} # error: plans.t.steps.hostages: the name "hostages" is already used by a plan, a term or another obligation; rename this obligation & plans.t.steps.truce: the name "truce" is already used by a plan, a term or another obligation; rename this obligation & plans.t.steps.a: the name "a" is already used by a plan, a term or another obligation; rename this obligation
  u: {steps: {late: {by: kyiv, within: 0d, require: hostages}}} # error: plans.u.steps.late.within: expected a positive duration & unknown key "require" … did you mean "requires"?
  v: {steps: [hostages]} # error: plans.v.steps: expected a mapping such as {hostages: {by: south, within: 3d}}, got a list
  x: {procedure: wya} # error: plans.x.procedure: unknown procedure "wya" (available: way); did you mean "way"?
  y: peace # error: plans.y: a plan must be a mapping
  z: {term: {}} # error: plans.z.term: unknown key "term" in a plan (available: title … did you mean "terms"?
  ends: {starts: 2025-05-01, lasts: 2025-04-01} # error: plans.ends.lasts: the agreement must end after it starts, but it would end on 2025-04-02T00:00:00Z and start on 2025-05-01T00:00:00Z
  renews: {lasts: 2025-04-01, extended_by: {members: parties, silence: consent}} # error: plans.renews.lasts: an agreement that renews automatically must last at least a day
  own: {steps: {seven: {by: kyiv, verified_by: kyiv}}} # error: plans.own.steps.seven.verified_by: kyiv would verify its own obligation; choose a different
  w: {monitors: kyiv} # error: plans.w.monitors: unknown key "monitors" … did you mean "verified_by"?
---
plans:
  peace: {steps: {hostages: {by: kyiv}}}
  other:
script:
  - {at: 0h, do: hostage, by: kyiv} # error: script[0].do: unknown obligation "hostage" … did you mean "hostages"?
  - {at: 0h, confirm: hostage, by: kyiv} # error: script[1].confirm: unknown obligation or accusation "hostage" … did you mean "hostages"?
  - {at: 0h, object: pece, by: kyiv} # error: script[2].object: unknown plan, obligation or accusation "pece" … did you mean "peace"?
  - {at: 0h, object: peace, by: kyiv, against: moscow} # error: script[3].against: "against" only applies when objecting to an accusation; remove it
  - {at: 0h, propose: peace, by: kyiv, consents: never} # error: expected true or false
  - {at: 0h, extend: peace, by: kyiv, for: 0h} # error: script[5].for: expected a positive duration
  - {when: {step: hostages}, say: x, by: kyiv} # error: script[6].when.step: missing state for "hostages"; set "is" to waiting, due, late or done
  - {when: {step: hostages, is: over}, say: x, by: kyiv} # error: script[7].when.is: hostages cannot be "over"; expected waiting, due, late or done
  - {when: {bound: kyiv}, say: x, by: kyiv} # error: missing plan; set "to" to peace or other
  - {when: {violated: peace, times: 0}, say: x, by: kyiv} # error: script[9].when.times: 0 is out of range
  - {when: {times: 2}, say: x, by: kyiv} # error: script[10].when.times: "times" requires violated
  - {at: 0h, consent: peace, by: kyiv, if: {plan: other, is: adopted, not: true}} # error: script[11].if: "not: true" is not allowed under "if", because negated conditions could
  - {at: 0h, object: hostages, of: peace, against: kyiv, by: ankara}
  - {at: 0h, object: hostages, of: other, against: moscow, by: ankara} # error: script[13].of: obligation "hostages" belongs to plan "peace", not "other"; remove "of" & script[13].against: obligation "hostages" is owed by kyiv, not moscow
expect:
  - {step: hostages} # error: expect[0].step: missing state for "hostages"; set "is" to waiting, due, late or done
  - {bound: kyiv} # error: expect[1].bound: missing plan; set
  - {violated: pece} # error: expect[2].violated: unknown plan "pece"
  - {agreement: expired} # error: expect[3]: incomplete expectation; add a term or one of these keys: refused, recorded, pledged
---
plans:
  peace: {steps: {release hostages: {by: kyiv}}} # error: hostages": invalid name "release hostages"
script:
  - {at: 0h, confirm: release hostages, against: moscow, by: ankara}
