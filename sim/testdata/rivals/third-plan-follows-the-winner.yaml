# A plan that rests on a rival is adopted after it, and so cannot make it lose.
format: 2
capitals: [a, b, c, d, e]
procedure: {rule: majority, window: 5d}
plans:
  aid: {terms: {money: 1}}
  freeze: {terms: {line: 1}, rival_of: [cede]}
  cede: {terms: {line: 2}}
script:
  - {propose: aid, by: a}
  - {propose: freeze, by: a}
  - {propose: cede, by: b}
  - {consent: aid, by: [b, c], if: {plan: freeze, is: adopted}}
  - {consent: cede, by: [c, d, e], if: {plan: aid, is: in-force}}
  - {consent: freeze, by: [b, c]}
expect: [{plan: freeze, outcome: adopted}, {plan: aid, outcome: adopted}, {plan: cede, outcome: withdrawn}]
