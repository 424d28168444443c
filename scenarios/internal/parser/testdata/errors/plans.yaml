procedures:
  x: {stages: [{rule: {yes: 1}}]}
  y: {stages: [{rule: {yes: 1}}]}
plans:
  a: {} # error: plans.a.procedure: missing procedure for this plan; choose x or y
  b: # error: plans.b.procedure: missing procedure for this plan; choose x or y
---
procedures:
plans:
  a: {} # error: plans.a.procedure: the plan needs a procedure, but none
---
plans:
script:
  - {when: {consented: kyiv}, say: x, by: kyiv} # error: script[0].when.consented: this condition refers to a plan, but the scenario has no plans
---
plans: {peace: {}, other: {}}
script:
  - {when: {consented: kyiv}, say: x, by: kyiv} # error: missing plan; set "to" to peace or other
  - {when: {consented: kyiv, to: pece}, say: x, by: kyiv} # error: script[1].when.to: unknown plan "pece" … did you mean "peace"?
  - {when: {plan: peace}, say: x, by: kyiv} # error: script[2].when.plan: missing state for "peace"; set "is" to adopted, vetoed, rejected, lapsed
  - {when: {plan: peace, is: adoptd}, say: x, by: kyiv} # error: script[3].when.is: peace cannot be "adoptd"; expected adopted, vetoed, rejected, lapsed, withdrawn … did you mean "adopted"?
  - {when: {is: adopted}, say: x, by: kyiv} # error: script[4].when.is: "is" requires plan
  - {when: {pledged: forse}, say: x, by: kyiv} # error: script[5].when.pledged: unknown term "forse"
  - {when: {pledged: {force: {by_atleast: 5}}}, say: x, by: kyiv} # error: script[6].when.pledged.force.by_atleast: unknown key "by_atleast" …
  - {when: {pledged: force, by_at_least: 9}, say: x, by: kyiv} # error: script[7].when.by_at_least: the count cannot exceed the number of capitals
  - {when: {pledged: force, total_at_least: 9}, say: x, by: kyiv} # error: term "force" is a choice, and only quantities have a total
  - {when: {pledged: troops, total_at_least: 0}, say: x, by: kyiv} # error: the total must be greater than 0
  - {when: {forse: un}, say: x, by: kyiv} # error: script[10].when.forse: unknown key "forse"; expected a term or a condition key (consented, to, pledged … did you mean "force"?
  - {when: {force: nato}, say: x, by: kyiv} # error: script[11].when.force: force must be one of none, un, coalition
  - {when: {all: []}, say: x, by: kyiv} # error: script[12].when.all: expected at least one condition
  - {when: {}, say: x, by: kyiv} # error: script[13].when: the condition has nothing to test; add recorded, refused, leader, consented, pledged, plan, step, bound, violated
  - {when: , say: x, by: kyiv} # error: script[14].when: missing value
  - {when: {in: peace}, say: x, by: kyiv} # error: "in" can only be used in a condition that tests a term; add a term, or remove "in"
  - {when: {pledged: {force: {by_at_least: 1}}, by: kyiv}, say: x, by: kyiv} # error: script[16].when.by: "by" belongs inside "pledged"
  - {when: {to: peace}, say: x, by: kyiv} # error: script[17].when.to: "to" requires consented
  - {when: {pledged: {}}, say: x, by: kyiv} # error: missing term, as in
  - {when: {plan: peace, is: []}, say: x, by: kyiv} # error: script[19].when.plan: missing state for "peace"; set "is" to adopted, vetoed, rejected, lapsed
  - {when: [[[[[[[[[[[[[[[[[[[[[[[[[{plan: peace, is: open}, peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], say: x, by: kyiv} # error: conditions must not be nested more than 12 levels deep
