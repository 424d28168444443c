# North's fallback is in no paper. Only the simulated bargaining finds it.
scenario: fallback
capitals:
  mediator: {role: mediator, policy: {bargains: true, replies_in: 6h}}
  north: {policy: {bargains: true, needs: [{alliance: [never, moratorium]}]}}
  south: {policy: {bargains: true, red_lines: [{alliance: never}]}}
terms:
  alliance: {choice: [never, moratorium, free]}
procedures:
  signing: {stages: [{members: [north, south], rule: unanimous, window: 15d}]}
plans:
  paper: {terms: {alliance: never}}
script:
  - {at: 0h, propose: paper, by: mediator}
