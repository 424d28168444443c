format: 2
scenario: valley
title: Six parties look for a ceasefire
about: |
  Six parties must all sign a ceasefire. The script has only the first text: the capitals bargain by themselves. The parties
  and their scores are invented.
start: 2025-06-02T09:00:00Z
horizon: 60d

capitals:
  government:
    role: belligerent
    scores:
      line: {front: 0, river: 18, border: 35}
      monitors: {none: 15, neighbour: 0, joint: 12, un: 6}
      prisoners: {later: 20, wounded: 12, all: 0}
      guns: {"0": 15, "10": 12, "20": 6, "30": 0}
      road: {closed: 15, aid: 10, open: 0}
    walk_away: 50
    policy: &bargains {bargains: true, replies_in: 6h..24h}
  hills:
    role: belligerent
    scores:
      line: {front: 30, river: 20, border: 0}
      monitors: {none: 0, neighbour: 15, joint: 5, un: 10}
      prisoners: {later: 0, wounded: 10, all: 25}
      guns: {"0": 10, "10": 10, "20": 5, "30": 0}
      road: {closed: 0, aid: 10, open: 20}
    walk_away: 50
    policy: *bargains
  plains:
    role: belligerent
    scores:
      line: {front: 15, river: 20, border: 0}
      monitors: {none: 5, neighbour: 0, joint: 15, un: 10}
      prisoners: {later: 0, wounded: 15, all: 20}
      guns: {"0": 0, "10": 10, "20": 20, "30": 25}
      road: {closed: 0, aid: 5, open: 20}
    walk_away: 75
    policy: *bargains
  city:
    scores:
      line: {front: 0, river: 15, border: 10}
      monitors: {none: 0, neighbour: 5, joint: 10, un: 20}
      prisoners: {later: 0, wounded: 5, all: 5}
      guns: {"0": 0, "10": 15, "20": 30, "30": 35}
      road: {closed: 0, aid: 20, open: 25}
    walk_away: 45
    policy: *bargains
  neighbour:
    role: guarantor
    scores:
      line: {front: 20, river: 15, border: 0}
      monitors: {none: 0, neighbour: 35, joint: 20, un: 10}
      prisoners: {later: 5, wounded: 5, all: 5}
      guns: {"0": 0, "10": 5, "20": 10, "30": 10}
      road: {closed: 0, aid: 10, open: 30}
    walk_away: 45
    policy: *bargains
  donor:
    role: guarantor
    scores:
      line: {front: 5, river: 10, border: 10}
      monitors: {none: 0, neighbour: 5, joint: 15, un: 30}
      prisoners: {later: 0, wounded: 15, all: 20}
      guns: {"0": 0, "10": 10, "20": 15, "30": 15}
      road: {closed: 0, aid: 25, open: 15}
    walk_away: 65
    policy: *bargains
  mediator: # it has no vote, and knows nobody's scores
    role: mediator
    policy: *bargains

groups:
  six: [government, hills, plains, city, neighbour, donor]

terms:
  line:      {choice: {front: The front, river: The river, border: The old border}, title: Line}
  monitors:  {choice: {none: None, neighbour: The neighbour, joint: Joint, un: The UN}, title: Monitors}
  prisoners: {choice: {later: Later, wounded: The wounded, all: All}, title: Prisoners}
  guns:      {quantity: 0..30, step: 10, unit: km, title: Guns withdraw}
  road:      {choice: {closed: Closed, aid: For aid, open: Open}, title: Road}

procedures:
  one-text: # only the mediator drafts
    amenders: mediator
    on_amendment: stay
    stages: [{name: talks, members: six, rule: unanimous, window: 30d}]
  offers: # the parties draft
    amenders: six
    on_amendment: stay
    stages: [{name: talks, members: six, rule: unanimous, window: 6d}]

plans:
  ceasefire:
    title: The ceasefire
    procedure: one-text
    terms: {line: border, monitors: none, prisoners: later, guns: 0, road: closed}

script:
  - {at: day 1 09:00, propose: ceasefire, by: government}

expect:
  - {plan: ceasefire, outcome: adopted, within: 30d}
