# While an agreement lasts, its rival is refused unless it replaces the agreement.
format: 2
capitals: [north, south, isle]
procedure: {rule: majority}
plans:
  freeze: {terms: {line: river}}
  cede: {terms: {line: ridge}, rival_of: freeze}
  second: {based_on: cede, replaces: freeze}
script:
  - {at: day 1, propose: freeze, by: [north, isle]}
  - {at: day 2, propose: cede, by: [south, isle]}
  - {at: day 3, propose: second, by: [north, isle]}
expect: [{refused: propose, plan: cede}, {plan: second, is: in-force}, {plan: freeze, is: replaced}]
