# A consent that depends on the adoption of a plan does not count if that plan loses to its rival.
format: 2
capitals: [north, south, isle, lake, hill]
procedure: {rule: majority, window: 5d, decides: at-close}
plans: {aid: {terms: {loan: large}}, freeze: {terms: {line: river}}, cede: {terms: {line: ridge}, rival_of: freeze}}
script:
  - {at: day 1, propose: aid, by: [north, lake]}
  - {at: day 1, propose: freeze, by: [north, lake, isle]}
  - {at: day 1, propose: cede, by: [south, hill, isle, lake]}
  - {at: day 2, consent: aid, if: {plan: freeze, is: adopted}, by: isle}
expect: [{plan: freeze, is: failed}, {plan: aid, is: failed}]
