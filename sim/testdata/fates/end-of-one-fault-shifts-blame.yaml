capitals: [london, kyiv, moscow, paris, ankara]
procedures:
  talks:
    stages:
      - {members: [kyiv, moscow], rule: unanimous, window: 5d, silence: consent}
plans:
  truce: {title: The truce}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1h, consent: truce, by: kyiv}
  - {at: 1d, slow: [moscow, everyone], by: 30s, for: 6d}
  - {at: 2d, isolate: moscow, for: 1h}
  - {at: 60h, crash: paris}
  - {at: 3d, veto: truce, by: moscow}
