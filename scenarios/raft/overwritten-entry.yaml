scenario: overwritten-entry
title: A new leader overwrites an entry
about: >-
  North's veto never leaves North's node, and is later overwritten. It does not count, so the vote lapses.
  All moves are invented.
sources: ["None: the talks are invented."]
format: 2
capitals: [north, south, isle] # the first one starts as the leader
terms: {buffer: {title: Buffer zone, quantity: 10..20, step: 5, unit: km}}
procedure: {rule: unanimous, window: 10d}
plans:
  truce: {title: The truce, terms: {buffer: 20 km}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 1, consent: truce, by: south}
  # North still leads for half a second, so it appends its veto. It does not send the veto again.
  - {at: day 2, isolate: north, for: 3d}
  - {at: day 2 00:00:00.100, veto: truce, citing: buffer, by: north, retry: false}
  # The others elect a leader, which writes its own entry at the same index.
expect:
  - {at: day 2 00:00:00.200, node: north, role: leader, uncommitted: 1}
  - {at: day 4, logs: conflict}
  - {at: day 5, logs: equal}
  - {uncommitted: 0}
  - {recorded: veto, not: true}
  - {plan: truce, outcome: lapsed}
