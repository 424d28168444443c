# want: | 3,000 soldiers or less |  | suits: 0 | suits: 3,000 |
# want: !✓ suits
scenario: s
capitals:
  east: {policy: {accepts: [{troops: 0}]}}
  west: {policy: {red_lines: [{troops: "> 3000"}], accepts: [{troops: 3000}]}}
  envoy: {role: mediator}
terms: {troops: {quantity: 0..10000, step: 500, unit: soldiers, title: Foreign troops}}
procedures: {talks: {stages: [{members: [east, west], rule: unanimous, window: 9d}]}}
plans: {paper: {title: The paper, terms: {troops: 6000}}}
script: [{at: 0h, propose: paper, by: envoy}]
