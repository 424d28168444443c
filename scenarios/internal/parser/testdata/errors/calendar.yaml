zone: Beirut # error: zone: invalid UTC offset "Beirut"; … such as "+02:00" … named time zones and daylight saving time
---
zone: "+15:00" # error: expected "-12:00" to "+14:00"
---
zone: "+02:00"
start: 2025-03-01
horizon: 2025-02-27 # error: horizon: the run would end before it starts (2025-03-01T00:00:00+02:00)
---
capitals: {london: {weights: {present: 1}}, paris: , kyiv: , moscow: } # error: "present" is a reserved word in rules
---
groups: {parties: [kyiv, moscow], nobody: []} # error: groups.nobody: expected at least one capital
---
plans:
  a: {steps: {a1: {by: kyiv, every: 0d}}} # error: plans.a.steps.a1.every: the period must be at least a day … for a one-time obligation, remove "every"
  b: {steps: {b1: {by: kyiv, every: 6h}}} # error: the period must be at least a day
  c: {steps: {c1: {by: kyiv, every: 1w, within: 2d}}} # error: remove "within" or "every"
  d: {steps: {d1: {by: kyiv, every: 2025-03-01}}} # error: "every" must be a duration such as 1d, 1w or 1mo
  e: {steps: {e1: {by: kyiv, within: lenght}}} # error: invalid deadline "lenght"; expected … did you mean "length"?
  f: {steps: {f1: {by: kyiv, after: force}}} # error: term "force" is a choice, but a delay must be a duration
  g: {steps: {g1: {by: kyiv, after: a1}}} # error: use "requires: a1"
  h: {steps: {h1: {by: []}}} # error: plans.h.steps.h1.by: expected at least one capital
  i: {steps: {i1: {by: parties, verified_by: moscow}}} # error: moscow would verify its own obligation; choose a different
  j: {lasts: 1mo2d} # error: months and years cannot be combined with other units
  k: {excludes_after: {within: 7d}} # error: "times" is missing or empty; expected the number of violations that exclude a capital
---
rules:
  a: {among: parties} # error: "among" requires "share", "yes" or "quorum"
  b: {consensus: true, among: parties} # error: "among" requires "share", "yes" or "quorum"
---
procedures:
  way: {stages: [{members: [london, paris], rule: {yes: 1, among: parties}}]} # error: "among" must include at least one voting member
---
plans: {truce: {steps: {guns: {by: parties, within: 3d, verified_by: ankara}}}}
script:
  - {at: 1d, extend: gnus, by: kyiv} # error: unknown plan or obligation "gnus" … did you mean "guns"?
  - {at: 1d, confirm: guns, against: paris, by: ankara} # error: obligation "guns" is owed by kyiv and moscow, not paris; remove "against"
  - {at: 1d, admit: oslo, by: kyiv} # error: unknown capital "oslo"
  - {at: 1d, suspend: truce, by: kyiv} # error: to suspend an agreement, give the plan a "notice" … docs/scenarios/how-do-i-say.md)
---
terms: {sites: {set: [dams, ports]}} # error: a set must list capitals … dams: {flag: true} … docs/scenarios/how-do-i-say.md
plans: {truce: }
