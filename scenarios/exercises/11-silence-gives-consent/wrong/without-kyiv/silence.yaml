format: 2
scenario: silence
title: Silence gives consent
about: |
  Five capitals have three days to veto a plan. During that time, Kyiv's links fail.
start: 2025-03-03T09:00:00Z
horizon: 20d

capitals:
  london: {role: mediator}
  paris:  {role: mediator}
  warsaw: {role: mediator}
  ankara: {role: mediator}
  # Kyiv vetoes a shared harbour (its red line), 20 to 24 hours after it is asked. Do not change this line.
  kyiv:   {role: belligerent, policy: {replies_in: 20h..24h, red_lines: [{harbour: shared}]}}

terms:
  harbour: {choice: [kyiv, shared], title: Who uses the harbour}

procedure: {name: silence, members: [london, paris, warsaw, ankara], rule: {consensus: true}, window: 3d, silence: consent}

plans:
  harbour: {title: A harbour for all, terms: {harbour: shared}}

script:
  - {at: day 1 21:00, propose: harbour, by: london}
  - {at: day 2 09:00, isolate: kyiv}
  - {at: day 6 09:00, heal: kyiv}
