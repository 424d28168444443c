plans:
  peace: {terms: {force: un, troops: 5,000}} # error: plans.peace.terms.troops: a comma ends the value, so "000" is read as a key … write troops: 5000 or
  other: {terms: {troops: 5 Tausend}} # error: "5 Tausend" is not a number: write all its digits
  fourth: {text: Nobody shoots} # error: unknown key "text" … did you mean title?
groups:
  two: kyiv, rome # error: groups.two: there is no capital or group "kyiv, rome"; write ankara, everyone, kyiv, london, moscow or paris
procedures:
  way:
    stages:
      - {name: a, members: kyiv, moscow, rule: unanimous} # error: procedures.way.stages[0].members: a comma ends the value, so "moscow" is read as a key … put several words into brackets: members: [kyiv, moscow]
      - {name: b, rule: two-thirds majority} # error: there is no rule "two-thirds majority" … write rule: two-thirds
      - {name: c, rule: {share: 50}} # error: a share must be at most 1, or 100%: … not 50 … did you mean 50%?
      - {name: f, rule: unanimous, deadline: 3d} # error: unknown key "deadline" … did you mean window?
script:
  - {at: 0h, propose: peace, by: kyiv, saying: Peace, at last, after all} # error: script[0].saying: a comma ends the value … put a text with a comma into quotes: saying: "Peace, at last, after all"
  - {at: 0h, consent: peace, by: kyiv, saying: “Yes”, we do} # error: put a text with a comma into quotes: saying: "“Yes”, we do"
  - {at: 03/04/2025, say: x, by: kyiv} # error: has two meanings: write 2025-04-03 for 3 April or 2025-03-04 for 4 March
  - {at: 1d, sign: peace, by: kyiv} # error: the step has no verb … did you mean consent?
expect:
  - {plan: peace, outcome: signed} # error: did you mean adopted?
---
news:
  - {text: The road, too, is closed} # error: news[0].text: a comma ends the value … put a text with a comma into quotes: text: "The road, too, is closed"
capitals:
  kyiv: {brief: Keep the port, and the road} # error: capitals.kyiv.brief: a comma ends the value … put a text with a comma into quotes: brief: "Keep the port, and the road"
  moscow:
  london:
  paris:
---
terms:
  truce: # error: terms.truce: a term must have exactly one of the keys flag, choice … for true or false, write truce: {flag: true}
  force: {choice: [none, un, coalition]}
  troops: {quantity: 0..30000, step: 1000}
  length: {duration: [14d, 30d]}
  guards: {set: [london, paris]}
---
procedures:
  way:
  stages: # error: procedures.way: stages is a part of way … begin the line with 4 spaces
    - {rule: unanimous}
---
parties: {kyiv: , moscow: } # error: unknown key "parties" … did you mean capitals?
capitals: # error: capitals: "capitals" is missing
---
script:
  - {at: 1d, say: x, by: kyiv}
  {at: 2d, say: x, by: kyiv} # error: this is not YAML … a dash is missing: - {at: 2d
---
script:
  - {at: 1d, say: x, by: kyiv}
 - {at: 2d, say: x, by: kyiv} # error: this is not YAML … begin the line with 2 spaces, to match line 2
---
script:
  - at: 1d
  say: x # error: this is not YAML … begin the line with 4 spaces, to match line 2
  by: kyiv
---
script:
  - {at: 1d, by: kyiv, say: 'We don't trust them'} # error: put a text with an apostrophe into double quotes: "We don't trust them"
---
script:
  - at: 1d
    by: kyiv
    say: Peace at last, and "for ever": that is all # error: put a text with a colon into quotes: say: "Peace at last
