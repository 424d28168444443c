scenario: three-rounds
title: Three rounds of bargaining
about: Each of South's vetoes leads to a narrower buffer, and the third version passes. All moves are invented.
sources: ["None: the talks are invented."]
format: 2
capitals: [north, south, isle]
terms: {buffer: {title: Buffer zone, quantity: 10..20, step: 5, unit: km}}
procedure: {members: [north, south], rule: unanimous, window: 5d}
plans:
  truce: {title: The truce, terms: {buffer: 20 km}}
script:
  - {at: day 1, propose: truce, by: north}
  - {when: {plan: truce, version: 1}, after: 1d, veto: truce, citing: buffer, by: south}
  - {when: {recorded: veto, by: south}, amend: truce, set: {buffer: 15 km}, by: north}
  - {when: {plan: truce, version: 2}, after: 1d, veto: truce, citing: buffer, by: south}
  - {when: {recorded: veto, by: south, times: 2}, amend: truce, set: {buffer: 10 km}, by: north}
  - {when: {plan: truce, version: 3}, after: 1d, consent: truce, by: south}
expect:
  - {recorded: veto, by: south, times: 2}
  - {plan: truce, is: adopted, terms: {buffer: 10 km}}
