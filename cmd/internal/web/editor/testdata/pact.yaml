format: 2
capitals: {alder: {}, birch: {}, cedar: {}, dune: {}}
procedure: {rule: majority, veto: [alder, birch], window: 5d}
plans:
  pact: {terms: {zone: 30 km, watchers: neutral}, lasts: 40d}
script:
  - {at: day 1, propose: pact, by: cedar}
  - {at: day 2, veto: pact, citing: zone, by: birch}
  - {when: {recorded: veto, by: birch}, after: 1d, amend: pact, set: {zone: 15 km}, by: cedar}
  - {at: day 4, consent: pact, by: [alder, birch]}
  - {at: day 6, object: pact, by: dune}
