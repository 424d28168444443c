format: 2
scenario: talks
title: A truce between North and South
start: 2025-03-03T09:00:00Z
horizon: 12d

capitals:
  harbour: {role: mediator}
  north:   {role: belligerent}
  south:   {role: belligerent}

terms:
  truce.sea: {flag: true, title: No attacks at sea}

procedures:
  talks:
    stages:
      - {name: parties, members: [north, south], rule: {unanimous: true}, window: 10d}

plans:
  truce:
    title: A truce at sea
    terms: {truce.sea: true}

script:
  - {at: 6h, propose: truce, by: harbour}
