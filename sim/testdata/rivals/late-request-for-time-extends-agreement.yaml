# A request for a longer vote that a fault delays past the adoption does not extend the agreement.
format: 2
capitals: [north, south, isle, lake, hill]
procedure: {rule: {yes: 2}, window: 5d}
script:
  - {at: day 1, propose: truce, terms: {line: river}, lasts: 10d, by: isle}
  - {at: day 2, isolate: [north, south], for: 3d}
  - {at: day 3, extend: truce, for: 3d, by: [north, south]}
  - {at: day 4, consent: truce, by: lake}
expect: [{at: day 15, plan: truce, is: expired}]
