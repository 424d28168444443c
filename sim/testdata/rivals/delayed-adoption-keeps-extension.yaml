# A request to extend an agreement does not extend the vote if a fault delays the adoption.
format: 2
capitals: [north, south, isle, lake, hill]
procedure: {rule: {yes: 2}, window: 9d}
script:
  - {at: day 1, propose: truce, terms: {line: river}, lasts: 10d, by: north}
  - {at: day 2, isolate: south, for: 3d}
  - {at: day 3, consent: truce, by: south}
  - {at: day 4, extend: truce, for: 20d, by: [north, isle]}
expect: [{at: day 30, plan: truce, is: in-force}]
