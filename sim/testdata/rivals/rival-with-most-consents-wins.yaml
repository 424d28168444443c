# Of two rivals that pass at one deadline, only that with more consents is adopted.
format: 2
capitals: [north, south, isle, lake, hill]
procedure: {rule: majority, window: 5d, decides: at-close}
plans: {freeze: {terms: {line: river}}, cede: {terms: {line: ridge}, rival_of: freeze}}
script:
  - {at: day 1, propose: freeze, by: [north, lake, isle]}
  - {at: day 1, propose: cede, by: [south, hill, isle, lake]}
expect: [{plan: cede, is: in-force}, {plan: freeze, is: failed}]
