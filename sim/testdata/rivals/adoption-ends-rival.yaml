# An adoption ends the vote on a rival plan, even if its proposer is down.
format: 2
capitals: [north, south, isle, lake, hill]
procedure: {rule: majority, window: 10d}
plans: {freeze: {terms: {line: river}}, cede: {terms: {line: ridge}, rival_of: freeze}}
script:
  - {at: day 1, propose: freeze, by: [north, lake]}
  - {at: day 1, propose: cede, by: [south, hill]}
  - {at: day 2, crash: south}
  - {at: day 3, consent: freeze, by: isle}
  - {at: day 4, consent: cede, by: isle}
expect: [{plan: freeze, is: in-force}, {at: day 4, plan: cede, is: failed}]
