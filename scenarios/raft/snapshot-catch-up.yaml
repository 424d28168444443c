scenario: snapshot-catch-up
title: A node catches up from a snapshot
about: >-
  While Isle's node is down, the leader compacts the entries that Isle lacks. So it sends its snapshot instead. All moves are invented.
sources: ["None: the talks are invented."]
format: 2
capitals: [north, south, isle] # the first one starts as the leader
terms: {buffer: {title: Buffer zone, quantity: 10..20, step: 5, unit: km}}
procedure: {rule: unanimous, window: 10d}
plans:
  truce: {title: The truce, terms: {buffer: 20 km}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, crash: isle, for: 3d}
  - {at: day 2, amend: truce, set: {buffer: 10 km}, by: north}
  - {at: day 3, consent: truce, by: south}
  - {at: day 4, snapshot: leader}
  - {at: day 6, consent: truce, by: isle}
expect:
  - {node: isle, snapshots_installed: 1}
  - {node: [north, south], snapshots_installed: 0}
  - {plan: truce, outcome: adopted, version: 2, node: everyone}
