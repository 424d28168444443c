procedures:
  x: {stages: [{rule: {yes: 1}}]}
  y: {stages: [{rule: {yes: 1}}]}
plans:
  a: {} # error: plans.a.procedure: write which procedure decides on the plan: x or y
  b: # error: plans.b.procedure: write which procedure decides on the plan: x or y
---
procedures:
plans:
  a: {} # error: plans.a.procedure: a plan needs a procedure, and the file has none
---
plans:
script:
  - {when: {consented: kyiv}, say: x, by: kyiv} # error: script[0].when.consented: this condition is about a plan, but there are no plans
---
plans: {peace: {}, other: {}}
script:
  - {when: {consented: kyiv}, say: x, by: kyiv} # error: script[0].when.consented: say which plan this is about: add "to" with the name of the plan: peace or other
  - {when: {consented: kyiv, to: pece}, say: x, by: kyiv} # error: script[1].when.to: there is no plan "pece"; … did you mean peace?
  - {when: {plan: peace}, say: x, by: kyiv} # error: script[2].when.plan: say which state peace must have: add "is" with adopted, vetoed, rejected, lapsed
  - {when: {plan: peace, is: adoptd}, say: x, by: kyiv} # error: script[3].when.is: peace cannot be "adoptd"; write adopted, vetoed, rejected, lapsed, withdrawn … did you mean adopted?
  - {when: {is: adopted}, say: x, by: kyiv} # error: script[4].when.is: "is" needs plan
  - {when: {pledged: forse}, say: x, by: kyiv} # error: script[5].when.pledged: there is no term "forse"
  - {when: {pledged: {force: {by_atleast: 5}}}, say: x, by: kyiv} # error: script[6].when.pledged.force.by_atleast: unknown key "by_atleast" …
  - {when: {pledged: force, by_at_least: 9}, say: x, by: kyiv} # error: script[7].when.by_at_least: this must be at most 5, the number of capitals
  - {when: {pledged: force, total_at_least: 9}, say: x, by: kyiv} # error: force is a choice, and only quantities have a total
  - {when: {pledged: troops, total_at_least: 0}, say: x, by: kyiv} # error: a total must be more than 0
  - {when: {forse: un}, say: x, by: kyiv} # error: script[10].when.forse: "forse" is neither a key of a condition (consented, to, pledged … did you mean force?
  - {when: {force: nato}, say: x, by: kyiv} # error: script[11].when.force: force takes one of none, un, coalition
  - {when: {all: []}, say: x, by: kyiv} # error: script[12].when.all: write at least one condition
  - {when: {}, say: x, by: kyiv} # error: script[13].when: the condition does not say what must hold: add recorded, refused, leader, consented, pledged, plan, step, bound, violated
  - {when: , say: x, by: kyiv} # error: script[14].when: a value is missing here
  - {when: {in: peace}, say: x, by: kyiv} # error: script[15].when.in: "in" says which plan sets a term, but no term stands next to "in"
  - {when: {pledged: {force: {by_at_least: 1}}, by: kyiv}, say: x, by: kyiv} # error: script[16].when.by: write "by" inside pledged
  - {when: {to: peace}, say: x, by: kyiv} # error: script[17].when.to: "to" needs consented
  - {when: {pledged: {}}, say: x, by: kyiv} # error: name a term, as in
  - {when: {plan: peace, is: []}, say: x, by: kyiv} # error: script[19].when.plan: say which state peace must have: add "is" with adopted, vetoed, rejected, lapsed
  - {when: [[[[[[[[[[[[[[[[[[[[[[[[[{plan: peace, is: open}, peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], peace], say: x, by: kyiv} # error: conditions must not be nested more than 12 levels deep
