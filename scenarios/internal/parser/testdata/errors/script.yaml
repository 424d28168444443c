script:
  - {at: 0h, by: paris} # error: the step has no move or fault (moves: propose, amend, consent, object, abstain, veto, lift, call, withdraw, pledge, unpledge, leave, return, report, denounce, extend, do, confirm, say, admit, expel; faults: cut, isolate, partition, slow, drop, heal, hold, release, crash, restart, wipe, chair, timeout, pause, resume, read, snapshot)
  - {at: 0h, prpose: peace, by: paris} # error: script[1]: unknown step "prpose" … did you mean "propose"?
  - {at: 0h, propose: peace, consent: peace, by: paris} # error: script[2]: a step can have only one action, but this one has propose and consent; use a separate step for each
  - {propose: peace, by: paris}
  - {at: 0h, when: {plan: peace, is: opn}, propose: peace, by: paris} # error: script[4].when.is: peace cannot be "opn"; expected adopted, vetoed, rejected, lapsed, withdrawn, open
  - {at: 0h, after: 1h, propose: peace, by: paris} # error: script[5].after: "after" requires "when"; add a condition, or use "at" for a fixed time
  - {at: 0h, propose: peace} # error: script[6].by: "by" is missing or empty; expected the capital or capitals making the move
  - {at: 0h, propose: peac, by: paris} # error: script[7].propose: unknown plan "peac" (available: peace); did you mean "peace"?
  - {at: 0h, propose: peace, by: pariss} # error: script[8].by: unknown capital or group "pariss" … did you mean "paris"?
  - {at: 0h, propose: peace, by: []} # error: script[9].by: expected at least one capital
  - {at: 0h, consent: peace, by: kyiv, citing: force} # error: script[10].citing: unknown key "citing" in a step with "consent" (available: consent, at, when
  - {at: 0h, veto: peace, by: kyiv, citing: forces} # error: script[11].citing: unknown term "forces"
  - {at: 0h, amend: peace, by: kyiv} # error: script[12]: the amendment changes nothing; add "set: {term: value}" or "drop: [term]"
  - {at: 0h, amend: peace, by: kyiv, set: {force: nato}} # error: script[13].set.force: force must be one of
  - {at: 0h, amend: peace, by: kyiv, set: {force: un}, drop: force} # error: script[14].drop: term "force" is both set and dropped
  - {at: 0h, consent: peace, by: kyiv, version: 0} # error: script[15].version: 0 is out of range
  - {at: 0h, consent: peace, by: kyiv, if: {plan: x, is: adopted}} # error: script[16].if.plan: unknown plan "x"
  - {at: 0h, pledge: troops, by: kyiv, value: 1500} # error: script[17].value: troops starts at 0 and increases in steps of 1000
  - {at: 0h, pledge: {troops: 1000}, by: kyiv, value: 1000} # error: script[18].value: unexpected "value"; put the pledged value directly after the term
  - {at: 0h, pledge: troop, by: kyiv} # error: script[19].pledge: unknown term "troop"
  - {at: 0h, leave: } # error: script[20].by: "by" is missing
  - {at: 0h, leave: kyiv, by: moscow} # error: script[21].by: the step lists kyiv after "leave", which conflicts with "by"; list the capitals only once
  - {at: 0h, say: "", by: kyiv} # error: script[22].say: "say" is missing or empty; expected the capital's statement
  - {at: 0h, say: x, by: kyiv, saying: y} # error: script[23].saying: "saying" cannot be used with "say"; put the text directly after "say:"
  - {at: 0h, extend: peace, by: kyiv, for: 0h} # error: script[24].for: expected a positive duration
  - {at: 0h, report: peace, by: kyiv} # error: script[25].against: "against" is missing or empty
  - {at: 0h, report: x, of: peac, by: kyiv, against: moscow} # error: script[26].of: unknown plan or term "peac" … did you mean "peace"?
  - {at: 0h, report: violation, of: forse, by: kyiv, against: moscow} # error: script[27].of: unknown plan or term "forse"
  - {at: 0h, report: peace, by: kyiv, against: parties} # error: script[28].against: "parties" is a group; expected a single capital
  - {at: 0h, report: peace, by: kyiv, against: mosco} # error: script[29].against: unknown capital "mosco"
  - {at: 0h, say: x, by: kyiv, settle: maybe} # error: script[30].settle: expected true or false, got "maybe"
  - say # error: script[31]: a step must be a mapping such as {at: 6h, consent: truce, by: kyiv}, not "say"
  - {at: 0h, unpledge: x, by: kyiv} # error: script[32].unpledge: unknown term "x"
  - {at: 0h, clock: x, by: kyiv} # error: script[33]: unknown step "clock"
  - # error: script[34]: a step must be a mapping such as
  - {at: 0h, object: peace, by: kyiv, citing: forces} # error: script[35].citing: unknown term "forces"
  - {at: 0h, object: shots at the bridge, by: kyiv, citing: force} # error: script[36].citing: "citing" only applies when objecting to a plan
---
news:
  - {left: 10m} # error: news[0].text: "text" is missing or empty; expected a description of what happened
  - {text: "", left: 10} # error: news[1].text: "text" is missing or empty & news[1].left: 10 has no unit; use 10min, 10h or 10d
  - {text: A storm, too: kyiv} # error: news[2].too: unknown key "too" in news (available: text, left, to); did you mean "to"?
  - {text: A storm, to: kiev} # error: news[3].to: unknown capital or group "kiev" … did you mean "kyiv"?
  - A storm # error: news[4]: news must be a mapping, not "A storm" (available keys: text, left, to)
questions: {who: you} # error: questions: expected a single value, got a mapping
---
plans: {one: {terms: {truce: true}}, two: {terms: {truce: true, force: un}}}
script:
  - {at: 0h, report: truce, by: kyiv, against: moscow} # error: script[0].report: cannot tell which plan was violated; set "of" to one or two
  - {at: 0h, report: troops, by: kyiv, against: moscow} # error: script[1].report: no plan sets troops; use "of" to specify the violated plan: one or two
  - {at: 0h, report: one, of: [two, force], by: kyiv, against: moscow} # error: script[2].of[0]: an accusation must refer to a single plan, not both "one" and "two"
---
plans:
script:
  - {at: 0h, report: violation, by: kyiv, against: moscow} # error: script[0].report: cannot report a violation because the scenario has no plans; add a plan, or remove the "report" step
---
script: [&x {consent: peace}, *x] # error: script[0].by: "by" is missing
