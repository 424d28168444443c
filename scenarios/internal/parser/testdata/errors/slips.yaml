plans:
  peace: {terms: {force: un, troops: 5,000}} # error: plans.peace.terms.troops: a comma ends the value, so "000" is read as a key; use troops: 5000 or
  other: {terms: {troops: 5 Tausend}} # error: "5 Tausend" is not a number; use digits
  fourth: {text: Nobody shoots} # error: unknown key "text" … did you mean "title"?
groups:
  two: kyiv, rome # error: groups.two: unknown capital or group "kyiv, rome" (available: ankara, everyone, kyiv, london, moscow, paris)
procedures:
  way:
    stages:
      - {name: a, members: kyiv, moscow, rule: unanimous} # error: procedures.way.stages[0].members: a comma ends the value, so "moscow" is read as a key; use brackets for a list: members: [kyiv, moscow]
      - {name: b, rule: two-thirds majority} # error: unknown rule "two-thirds majority" … use rule: two-thirds
      - {name: c, rule: {share: 50}} # error: invalid share "50"; expected at most 1 (100%) … did you mean "50%"?
      - {name: f, rule: unanimous, deadline: 3d} # error: unknown key "deadline" … did you mean "window"?
script:
  - {at: 0h, propose: peace, by: kyiv, saying: Peace, at last, after all} # error: script[0].saying: a comma ends the value … quote values that contain a comma: saying: "Peace, at last, after all"
  - {at: 0h, consent: peace, by: kyiv, saying: “Yes”, we do} # error: quote values that contain a comma: saying: "“Yes”, we do"
  - {at: 03/04/2025, say: x, by: kyiv} # error: "03/04/2025" is ambiguous; use 2025-04-03 for 3 April or 2025-03-04 for 4 March
  - {at: 1d, sign: peace, by: kyiv} # error: unknown step "sign" … did you mean "consent"?
expect:
  - {plan: peace, outcome: signed} # error: did you mean "adopted"?
---
news:
  - {text: The road, too, is closed} # error: news[0].text: a comma ends the value … quote values that contain a comma: text: "The road, too, is closed"
capitals:
  kyiv: {brief: Keep the port, and the road} # error: capitals.kyiv.brief: a comma ends the value … quote values that contain a comma: brief: "Keep the port, and the road"
  moscow:
  london:
  paris:
---
terms:
  truce: # error: terms.truce: a term must have exactly one of the keys flag, choice … for true or false, use truce: {flag: true}
  force: {choice: [none, un, coalition]}
  troops: {quantity: 0..30000, step: 1000}
  length: {duration: [14d, 30d]}
  guards: {set: [london, paris]}
---
procedures:
  way:
  stages: # error: procedures.way: "stages" belongs to "way" … indent the line by 4 spaces
    - {rule: unanimous}
---
parties: {kyiv: , moscow: } # error: unknown key "parties" … did you mean "capitals"?
capitals: # error: capitals: "capitals" is missing
---
script:
  - {at: 1d, say: x, by: kyiv}
  {at: 2d, say: x, by: kyiv} # error: invalid YAML: … missing dash: - {at: 2d
---
script:
  - {at: 1d, say: x, by: kyiv}
 - {at: 2d, say: x, by: kyiv} # error: invalid YAML: … start the line with 2 spaces to match line 2
---
script:
  - at: 1d
  say: x # error: invalid YAML: … start the line with 4 spaces to match line 2
  by: kyiv
---
script:
  - {at: 1d, by: kyiv, say: 'We don't trust them'} # error: use double quotes for values that contain an apostrophe: "We don't trust them"
---
script:
  - at: 1d
    by: kyiv
    say: Peace at last, and "for ever": that is all # error: quote values that contain a colon: say: "Peace at last
