# The old leader appends a proposal that it cannot commit; the majority goes on, and overwrites it after the heal.
format: 2
capitals: [alder, birch, cedar, dune, elm]
procedure: {rule: majority, window: 1h}
script:
  - {at: 1s, partition: [[alder, birch], [cedar, dune, elm]]}
  - {at: 1s, propose: lost, terms: {buffer: 5 km}, by: alder, retry: false}
  - {at: 6s, propose: truce, terms: {buffer: 20 km}, by: cedar}
  - {at: 7s, consent: truce, by: [dune, elm]}
  - {at: 10s, heal: everything}
expect:
  - {at: 9s, node: [alder, birch], uncommitted: 1}
  - {at: 9s, logs: conflict}
  - {logs: equal}
  - {recorded: propose, by: alder, not: true}
  - {plan: truce, outcome: adopted, node: everyone}
