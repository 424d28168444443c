# The proposal commits only after an election, and the delay of the reaction begins then.
format: 2
capitals: [alder, birch, cedar]
procedure: {rule: majority, window: 1h}
script:
  - {at: 2s, crash: alder}
  - {at: 2s, propose: truce, terms: {buffer: 20 km}, by: birch}
  - {when: {recorded: propose}, after: 1.5s, consent: truce, by: cedar}
expect:
  - {at: 4400ms, recorded: consent, not: true}
  - {at: 15s, plan: truce, outcome: adopted}
