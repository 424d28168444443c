scenario: other # warning: scenario: the scenario id does not match the file name "case"; rename one of them
script: [{at: 0h, propose: peace, by: paris}]
---
horizon: 10d
procedures:
  way:
    stages:
      - {rule: {yes: 2}, window: 11d} # warning: procedures.way.stages[0].window: the window is longer than the run's horizon (10d)
      - {rule: {yes: 2, no_objection_from: [kyiv, paris]}, decides: when-won}
      - {rule: {yes: 2, no_objection_from: [kyiv, paris]}, decides: at-close}
      - {rule: {yes: 2, no_objection_from: [kyiv, paris]}, silence: consent}
      - {rule: {consent_of: kyiv, no_objection_from: kyiv}}
      - {rule: {yes: 2}, name: adopted} # warning: procedures.way.stages[5].name: "adopted" is also a plan state, so {plan: ..., is: adopted} would
  unused: {stages: [{rule: {yes: 1}}]} # warning: procedures.unused: no plan uses this procedure
rules: {never: {yes: 1}} # warning: rules.never: no stage uses this rule
plans: {peace: {procedure: way, terms: {truce: true, force: un, troops: 0, length: 14d, guards: london}, lasts: forever}, empty: {procedure: way}} # warning: plans.empty: the script never proposes this plan & the plan has no terms and no title; add at least one of them
script:
  - {at: 0h, propose: peace, by: paris}
  - {at: 9d..11d, say: x, by: paris} # warning: script[1].at: this time range ends 11d after the start, beyond the run's horizon (10d)
  - {at: 1d, partition: [[kyiv, paris], [moscow]]} # warning: script[2].partition: capitals not listed in the partition keep all their links: london and ankara
expect:
  - {plan: peace, outcome: adopted, within: 20d} # warning: expect[0].within: this time is after the run's horizon (10d) and is never reached; use
---
terms:
  truce: {flag: true}
  force: {choice: [un, none]}
  line: {choice: [a, b]} # warning: terms.line: this term is not used by any plan, amendment, pledge or score
  pledged: {flag: true} # warning: terms.pledged: "pledged" is also a condition key … {term: {pledged: ...}}
  asked: {flag: true}
  joined: {flag: true}
  steps: {quantity: 0..10, step: 3} # warning: terms.steps.step: steps of 3 starting at 0 never reach 10
  length: {duration: any}
capitals:
  london:
  paris: {policy: {needs: [{steps: "> 10"}], joins: {joined: 5}}} # warning: capitals.paris.policy.needs[0].steps: term "steps" ranges from 0 to 10, so this condition can never be true & capitals.paris.policy.joins.joined: this pledge will never be made:
  kyiv: {policy: {joins: {joined: {when: 4}}}} # warning: capitals.kyiv.policy.joins.joined.when: this pledge will never be made:
  moscow:
  ankara: {role: observer, policy: consent} # warning: capitals.ankara.policy: ankara is an observer
plans:
  peace: {terms: {truce: true, force: un, steps: 3, pledged: true}, requires: {pledged: asked}, lasts: length} # warning: plans.peace.lasts: the plan does not set "length", so the agreement has no end date until an amendment sets it
script:
  - {at: 1h, propose: peace, by: paris}
  - {at: 2h, amend: peace, set: {length: 3d}, by: paris}
---
terms: {truce: {flag: true}, line: {choice: [a, b], reserved_to: moscow}}
procedures:
  way:
    proposers: [paris, london]
    amenders: paris
    stages: [{members: [london, paris], rule: {yes: 1}}, {members: [paris, kyiv], rule: {consent_of: paris}}]
plans: {peace: {terms: {truce: true, line: a}}, small: {terms: {truce: true}}}
script:
  - {at: 0h, propose: peace, by: paris}
  - {at: 0h, propose: small, by: kyiv} # warning: script[1].by: a move in this step will be refused: only london and paris can make this move
  - {at: 2h, propose: small, by: paris}
  - {at: 1h, consent: peace, by: [paris, moscow]}
  - {at: 3h, consent: small, by: [paris, moscow]} # warning: script[4].by: a move in this step will be refused: only kyiv, london and paris can make this move
  - {at: 3h, veto: small, by: [paris, kyiv]} # warning: script[5].by: a move in this step will be refused: the rule gives Kyiv no veto on small
  - {at: 3h, veto: peace, by: moscow}
  - {at: 3h, amend: peace, by: london, set: {line: b}} # warning: script[7].by: a move in this step will be refused: only paris can make this move
  - {at: 3h, object: peace, by: ankara} # warning: script[8].by: a move in this step will be refused: only kyiv, london, moscow and paris can make this move
  - {at: 3h, say: hello, by: ankara}
  - {at: 3h, amend: small, by: paris, drop: line} # warning: script[10].by: a move in this step will be refused: small never sets line
expect: [{refused: consent, not: true}]
---
plans: {peace: {terms: {truce: true, force: un, troops: 0, length: 14d, guards: london}, lasts: forever}}
script:
  - {at: 1h, consent: peace, by: kyiv} # warning: script[0]: this step runs before "peace" is proposed (2h after the start
  - {at: 2h, propose: peace, by: kyiv}
---
plans: {peace: {terms: {truce: true, force: un, troops: 0, length: 14d, guards: london}, lasts: forever}}
script:
  - {at: 2h, propose: peace, by: ankara}
  - {at: 2h, veto: peace, by: kyiv}
expect: [{refused: propose, by: ankara}, {refused: veto, by: kyiv}]
---
capitals:
  kyiv:       {role: belligerent, weights: {votes: 3}}
  moscow:     {role: belligerent, weights: {votes: 0}}
  washington: {role: mediator}
  paris:      {role: guarantor, weights: {votes: 1}}
  london:     {role: guarantor, weights: {votes: 1}}
terms: {truce: {flag: true}}
procedures:
  way:
    stages:
      - {rule: {weight: 3, of: votes}} # warning: procedures.way.stages[0].rule: these members have no "votes" weight, so their
      - {rule: {all: [{share: 50%, of: votes}, {yes: 1}]}, members: [kyiv, washington]} # warning: procedures.way.stages[1].rule: these members have no "votes" weight, so their
      - {rule: {weight: 3, of: votes}, members: [kyiv, paris]}
      - {rule: {share: 50%, of: members}}
plans: {peace: {procedure: way, terms: {truce: true}}}
script: [{at: 0h, propose: peace, by: paris}]
---
procedures: {way: {stages: [{rule: majority}]}}
script:
  - {at: 0h, propose: peace, by: paris}
  - {at: 1h, veto: peace, by: kyiv} # warning: the rule gives Kyiv no veto on peace … "object: peace" … "veto: [kyiv]"
  - {at: 1h, veto: peace, by: ankara} # warning: the rule gives Ankara no veto on peace; only the "members"
---
procedures: {way: {stages: [{rule: majority, veto: paris, window: 5d}]}}
script:
  - {at: 0h, propose: peace, by: paris}
  - {at: 1h, veto: peace, by: [paris, kyiv]} # warning: the rule gives Kyiv no veto … "veto: [kyiv, paris]"
---
machines: {trailing_logs: 0} # warning: machines.trailing_logs: "trailing_logs" turns off two safety guards
script: [{at: 0h, propose: peace, by: paris}]
---
machines: {snapshot_threshold: 2}
capitals:
  london: {scores: {force: {un: 5}}, walk_away: 1, policy: {otherwise: abstain}} # warning: "otherwise: abstain" is ignored: london counts points
  paris: {scores: {force: {un: 5}}, policy: {bargains: true, otherwise: silence}} # warning: "otherwise: silence" is ignored
  kyiv: {scores: {force: {un: 5}}, walk_away: 1, policy: object} # warning: "policy: object" is ignored … "policy: {}"
  moscow: {scores: {force: {un: 5}}, policy: {otherwise: abstain}}
  ankara: {scores: {force: {un: 5}}, walk_away: 1, policy: {otherwise: consent}}
script: [{at: 0h, propose: peace, by: paris}]
