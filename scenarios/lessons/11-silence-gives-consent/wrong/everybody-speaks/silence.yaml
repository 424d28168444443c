format: 2
scenario: silence
title: Nobody objected, as far as the record shows
about: |
  If nobody objects within three days, all have consented. But the links of one capital are cut.
start: 2025-03-03T09:00:00Z
horizon: 20d

capitals:
  london: {role: mediator}
  paris:  {role: mediator}
  warsaw: {role: mediator}
  ankara: {role: mediator}
  # This policy decides what Kyiv does. The check replaces it, so do not change this line.
  kyiv:   {role: belligerent, policy: {replies_in: 20h..24h, red_lines: [{harbour: shared}]}}

terms:
  harbour: {choice: [kyiv, shared], title: Who uses the harbour}

procedure: {name: silence, members: [london, paris, warsaw, ankara, kyiv], rule: {unanimous: true}, window: 3d}

plans:
  harbour: {title: A harbour for all, terms: {harbour: shared}}

script:
  - {at: 12h, propose: harbour, by: london}
  - {at: 1d, isolate: kyiv}
  - {at: 5d, heal: kyiv}
