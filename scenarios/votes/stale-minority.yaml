scenario: stale-minority
title: A minority is left with an old version
about: Two nodes miss an amendment during a network partition. Their capitals vote once they have caught up. All moves are invented.
sources: ["None: the talks are invented."]
format: 2
capitals: [north, south, isle, lake, hill]
terms: {buffer: {title: Buffer zone, quantity: 10..20, step: 5, unit: km}}
procedure: {rule: unanimous, window: 10d}
plans:
  truce: {title: The truce, terms: {buffer: 20 km}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, partition: [[north, isle, lake], [south, hill]], for: 3d}
  - {at: day 3, amend: truce, set: {buffer: 10 km}, by: north}
  - {when: {recorded: amend}, consent: truce, by: [isle, lake]}
  - {when: {plan: truce, version: 2, node: [south, hill]}, after: 1d, consent: truce, by: [south, hill]}
expect:
  - {at: day 4, plan: truce, version: 2, node: [north, isle, lake]}
  - {at: day 4, plan: truce, version: 1, node: [south, hill]}
  - {at: day 5, plan: truce, version: 2, node: everyone}
  - {plan: truce, is: adopted}
