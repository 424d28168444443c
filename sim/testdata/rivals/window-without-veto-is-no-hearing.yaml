# A full window counts only in a stage where the capital has its veto.
format: 2
capitals: [a, b, c, d, e]
procedure:
  stages:
    - {name: committee, rule: majority, window: 4d, decides: at-close}
    - {name: council, rule: majority, veto: [e], window: day 5 00:04, silence: consent}
script:
  - {propose: p, terms: {x: 1}, by: a}
  - {consent: p, by: [b, c, d, e]}
  - {veto: p, by: e}
  - {amend: p, set: {x: 2}, by: a}
  - {consent: p, by: [b, c]}
expect: [{plan: p, outcome: lapsed}]
