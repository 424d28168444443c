scenario: exactly-once
title: A move sent twice is committed once
about: >-
  North's node stores Isle's consent, and crashes before it can pass it on. Isle sends it again, and it counts once.
  All moves are invented.
sources: ["None: the talks are invented."]
format: 2
capitals: [north, south, isle] # the first one starts as the leader
terms: {buffer: {title: Buffer zone, quantity: 10..20, step: 5, unit: km}}
procedure: {rule: unanimous, window: 10d}
plans:
  truce: {title: The truce, terms: {buffer: 20 km}}
machines: {settle_within: 10s} # how long the run waits for a leader that cannot commit
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: south}
  # The leader appends the consent, but cannot replicate it.
  - {at: day 3, cut: {from: north, to: everyone}, only: entries, for: 2d}
  - {at: day 3, consent: truce, by: isle}
  # Isle has had no answer, so it sends the same move to the new leader.
  - {at: day 3, crash: north, for: 2d}
expect:
  - {at: day 4, node: north, role: down, uncommitted: 1}
  - {at: day 4, recorded: consent, by: isle}
  - {recorded: consent, by: isle, times: 2, not: true}
  - {logs: equal}
  - {plan: truce, outcome: adopted}
