scenario: replace-dead-node
title: A new node replaces a dead one
about: >-
  Isle's node is lost for good, so one more crash would cost the quorum. The others expel Isle and admit Cape, whose node
  receives the log and then becomes a Raft voter. So the talks survive the second crash. All moves are invented.
sources: ["None: the talks are invented."]
format: 2
capitals: [north, south, isle, {cape: {founder: false}}] # the first one starts as the leader
terms: {buffer: {title: Buffer zone, quantity: 10..20, step: 5, unit: km}}
procedure: {rule: majority, window: 10d}
plans:
  truce: {title: The truce, terms: {buffer: 20 km}}
script:
  - {at: day 1, wipe: isle}
  - {at: day 2, expel: isle, by: everyone}
  - {at: day 3, admit: cape, by: everyone}
  - {at: day 4, crash: north} # two of three voters remain; with Isle still a voter, it would be two of four
  - {at: day 5, propose: truce, by: south}
  - {at: day 6, consent: truce, by: cape}
expect:
  - {at: day 2, node: isle, role: down}
  - {at: day 3, logs: equal}
  - {leader: [south, cape]}
  - {plan: truce, outcome: adopted, node: [south, cape]}
