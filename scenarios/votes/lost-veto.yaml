format: 2
scenario: lost-veto
title: A veto is lost in a network partition
about: Silence counts as consent, and Moscow's veto cannot reach the log in time. All moves are invented.
sources: ["None: the talks are invented."]
capitals: [london, kyiv, moscow]
procedures:
  talks:
    stages:
      - {members: [kyiv, moscow], rule: unanimous, window: 5d, silence: consent}
plans:
  truce: {title: The truce}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1d, consent: truce, by: kyiv}
  - {at: 2d, partition: [[london, kyiv], [moscow]], for: 4d}
  - {at: 3d, veto: truce, by: moscow}
expect:
  - {plan: truce, outcome: adopted}
