# The expelled leader leaves Raft's configuration, so it steps down, and gets no later entry.
format: 2
capitals: [a, b, c, d]
procedure: {rule: unanimous, window: 5d}
script:
  - {at: day 2, expel: a, by: everyone}
  - {at: day 3, propose: truce, terms: {buffer: 20 km}, by: everyone}
expect:
  - {at: day 1, leader: a}
  - {leader: [b, c, d]}
  - {plan: truce, outcome: adopted, node: [b, c, d]}
  - {plan: truce, version: 1, node: a, not: true}
