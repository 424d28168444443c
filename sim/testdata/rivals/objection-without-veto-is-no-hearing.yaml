# A veto holder that objects in a stage where it has no veto must still answer where it has one.
format: 2
capitals: [a, b, c, d, e]
procedure:
  stages:
    - {name: committee, rule: majority, window: 5d}
    - {name: council, rule: majority, veto: [e], window: day 5, silence: consent}
script:
  - {propose: p, terms: {x: 1}, by: a}
  - {consent: p, by: [b, c]}
  - {veto: p, by: e}
  - {amend: p, set: {x: 2}, by: a}
  - {object: p, by: e}
  - {at: day 5 23:59, consent: p, by: [b, c]}
expect: [{plan: p, outcome: lapsed}]
