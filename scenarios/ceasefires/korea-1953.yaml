format: 2
scenario: korea-1953
title: "Korea 1953: an open-ended armistice that one party did not sign"
about: |
  Three commands sign the Korean armistice at Panmunjom. Seoul does not sign, but its troops serve under the United
  Nations Command, so it is bound. The shooting stops twelve hours later. The armistice lasts until a peace settlement
  replaces it, and the 1954 conference ends without one. Hypothetical: a settlement would have needed consent from all four.
sources:
  - Agreement concerning a military armistice in Korea, 27 July 1953, paragraphs 12, 13, 62 and 63
  - Geneva Conference on Korea, 26 April to 15 June 1954
start: 1953-07-27T01:00:00Z # ten in the morning at Panmunjom
horizon: 340d
capitals:
  un-command: {name: United Nations Command, role: belligerent}
  pyongyang: {role: belligerent}
  beijing: {role: belligerent}
  seoul: {role: belligerent}
procedures:
  commands:
    binds: everyone # including those who did not sign
    stages: [{members: [un-command, pyongyang, beijing], rule: unanimous}]
  conference:
    stages: [{rule: unanimous, window: 1954-06-15}]
plans:
  armistice:
    title: The armistice
    procedure: commands
    starts: 12h
    lasts: {plan: peace, is: in-force, not: true}
    steps: # withdrawal from the demilitarised zone
      withdraw-south: {title: Troops withdraw to the south, by: un-command, within: 72h}
      withdraw-north: {title: Troops withdraw to the north, by: pyongyang, within: 72h}
  peace: {title: A peaceful settlement, procedure: conference}
script:
  - {at: 0h, propose: armistice, by: un-command}
  - {at: 0h, consent: armistice, by: [pyongyang, beijing]}
  - {at: 3d, do: withdraw-south, by: un-command}
  - {at: 3d, do: withdraw-north, by: pyongyang}
  - {at: 1954-04-26T12:00:00Z, propose: peace, by: seoul}
  - {at: 1954-06-15T12:00:00Z, object: peace, by: [pyongyang, beijing]}
expect:
  - {plan: armistice, agreement: awaiting, at: 11h}
  - {plan: armistice, agreement: in-force, within: 12h}
  - {bound: seoul, to: armistice}
  - {step: withdraw-north, is: done, within: 3d12h}
  - {plan: peace, outcome: rejected}
  - {plan: armistice, agreement: in-force}
