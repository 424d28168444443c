format: 2
scenario: the-strait-exercise
title: Three states share a strait
about: |
  Two states, North and South, share a strait; Harbour guarantees what they sign. Nothing here happened: the capitals, the
  points and the walk-aways are made up for an exercise in bargaining, and stand for nobody.

  The first text crosses a red line of South. Harbour's amendment gives each of the three something, and they sign. Ask
  `parley analyze the-strait-exercise` which deals all of them could have signed, and for whom the Nash point would have
  been better than the text that they sign.
brief: |
  North and South share a strait. Ships of both have been shot at. Harbour, a third state, promises to help if there is an
  agreement that all three sign.

  You decide on four things: who watches the strait, how many patrol boats each navy may have there, what the ports of the
  South are open for, and how long the agreement holds. Open ports need somebody who watches.
sources:
  - Nobody's figures. The form is that of a scored negotiation as business schools use it.
start: 2025-06-02T09:00:00Z
horizon: 20d

capitals:
  north:
    role: belligerent
    brief: |
      Your trade goes through the strait. You want many patrols and open ports. You trust Harbour, and you can live with
      the UN. How long it holds matters less to you.
    scores:
      observers: {nobody: 0, un: 14, harbour: 20}
      patrols: {"0": 12, "2": 24, "4": 31, "6": 34}
      ports: {closed: 0, grain: 12, open: 26}
      length: {90d: 4, 180d: 12, 360d: 19}
    walk_away: 50
    policy: {replies_in: 6h..24h}
  south:
    role: belligerent
    brief: |
      You fear the ships of the North. You want few patrols and a short agreement that you can test. You would rather have
      nobody watch. Harbour is a friend of the North: never accept Harbour together with four patrols or more.
    scores:
      observers: {nobody: 22, un: 16, harbour: 2}
      patrols: {"0": 34, "2": 26, "4": 12, "6": 0}
      ports: {closed: 20, grain: 18, open: 8}
      length: {90d: 24, 180d: 20, 360d: 6}
    walk_away: 55
    policy: {replies_in: 6h..24h, red_lines: [{observers: harbour, patrols: ">= 4"}]}
  harbour:
    role: guarantor
    brief: |
      You pay if the agreement fails. So you want it to last: never accept less than 180 days. Hungry people need the grain
      from the ports of the South. You would like to watch the strait yourself, and few patrols are safer.
    scores:
      observers: {nobody: 0, un: 18, harbour: 27}
      patrols: {"0": 20, "2": 18, "4": 8, "6": 0}
      ports: {closed: 0, grain: 30, open: 26}
      length: {90d: 6, 180d: 20, 360d: 24}
    walk_away: 60
    policy: {replies_in: 6h..24h, needs: [{length: ">= 180d"}]}

terms:
  observers: {choice: {nobody: Nobody, un: The UN, harbour: Harbour}, title: Who watches the strait}
  patrols:   {quantity: 0..6, step: 2, unit: boats, title: Patrols of each navy}
  ports:     {choice: {closed: Closed, grain: Only grain, open: Open}, title: The ports of the South}
  length:    {duration: [90d, 180d, 360d], title: How long it holds}

deals:
  require: # open ports need somebody who watches
    - {if: {ports: open}, then: {observers: [un, harbour]}}

procedures:
  signatures:
    stages:
      - {name: signatures, members: [north, south, harbour], rule: {unanimous: true}, window: 15d}

plans:
  strait:
    title: The text of the North
    procedure: signatures
    terms: {observers: harbour, patrols: 4, ports: open, length: 360d}
    lasts: length

script:
  - {at: 0h, propose: strait, by: north}
  - {at: 4d, amend: strait, by: harbour, set: {observers: un, patrols: 2, ports: grain, length: 180d}}

expect:
  - {recorded: veto, plan: strait, by: south, within: 1d}
  - {plan: strait, version: 1, outcome: open, blocked_by: south, at: 3d}
  - {plan: strait, outcome: adopted, version: 2, within: 6d}
  - {plan: strait, agreement: in-force}

talk: 45m
news:
  - {left: 25m, text: A fishing boat was stopped in the strait. Nobody is hurt.}
  - {left: 15m, text: "Your farmers say: the harvest is good, and it must be sold this month.", to: south}
  - {left: 10m, text: Insurers will stop all ships tomorrow if there is no agreement.}
questions:
  - Which term was worth much to you and little to another? Did you trade it?
  - When did the others learn what you cannot accept? Would earlier have been better?
  - Was there a text that would have been better for all three than yours?
