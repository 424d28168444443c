capitals: [london, kyiv, moscow, paris, ankara, rome, oslo]
procedures:
  talks:
    stages:
      - {members: [kyiv, moscow], rule: unanimous, window: 5d, silence: consent}
plans:
  truce: {title: The truce}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1h, consent: truce, by: kyiv}
  - {at: 1d, cut: [[moscow, london], [moscow, kyiv], [moscow, ankara], [moscow, rome], [moscow, oslo]]}
  - {at: 1d, cut: [[paris, london], [paris, kyiv], [paris, rome], [paris, oslo], [ankara, rome], [ankara, oslo], [ankara, london]]}
  - {at: 2d, drop: [moscow, paris], rate: 1%}
  - {at: 3d, veto: truce, by: moscow}
