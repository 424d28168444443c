capitals:
  paris:
    scores: {troops: {0: 1, 1000: 2}} # it proposes, so it has a move
  london:
    scores: {troops: {0: 1, 1000: 2}} # warning: capitals.london.scores: london has scores but no policy or scripted moves, so it never votes; add "policy: {replies_in: 1d}"
  kyiv:
    scores: {troops: {0: 1, ">= 1000": 2}, length: {14d: 1, 30d: 2}}
    policy: {replies_in: 1d}
  moscow:
    scores: {troops: {1000: 2}, length: {30d: 2}}
    policy: scripted
  ankara:
    role: observer
    scores: {length: {30d: 2}}
terms: {troops: {quantity: 0..3000}, length: {duration: any}}
procedures: {way: {stages: [{rule: {yes: 2}}]}}
plans:
  peace:
    lasts: length
    terms:
      troops: 2000 # warning: plans.peace.terms.troops: paris's scores do not mention troops 2000, so this value is worth 0 points & london's scores do not mention troops 2000
      length: 14d
script:
  - {at: 0h, propose: peace, by: paris}
  - {at: 1d, amend: peace, set: {troops: 0, length: 20d}, by: paris} # warning: script[1].set.length: kyiv's scores do not mention length 20d, so this value is worth 0 points
---
capitals:
  paris:
  kyiv: {scores: {force: {un: 1}}}
  london: {scores: {force: {un: 1}}}
  moscow:
terms: {force: {choice: [un, none]}}
plans: {peace: {terms: {force: none}}}
procedures: {way: {stages: [{rule: {yes: 2}}]}}
script: [{at: 0h, propose: peace, by: paris}]
talk: 30m # people play the capitals
---
capitals:
  kyiv: {scores: {troops: {0: 1, 1000: 2}, boats: {0: 1, 2: 2}}} # warning: capitals.kyiv.scores.troops: students can choose other values of "troops", which are worth 0 points to kyiv
  moscow: {scores: {troops: {0: 1, ">= 1000": 2}}, policy: {needs: [{boats: 2}]}} # students can add boats to the text
terms: {troops: {quantity: 0..3000}, boats: {quantity: 0..2, step: 2}}
procedures: {way: {stages: [{rule: {yes: 2}}]}}
plans: {peace: {terms: {troops: 0}}}
script: [{at: 0h, propose: peace, by: kyiv}]
talk: 30m
