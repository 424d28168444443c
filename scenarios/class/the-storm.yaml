format: 2
scenario: the-storm
title: Five ports vote in a storm
about: |
  Four of five ports must say yes, and three of five nodes must run. These are two different things. Nothing here
  happened: the ports are made up for a course on distributed systems.

  Watch Cove's yes: it is given while only two nodes run, and recorded only after the third has started again.
brief: |
  Five ports share one record of what they decide. Each port has a node, and each node keeps a copy of the record.
  Tonight a storm comes, and some nodes will fail.

  You decide on a signal that all ships understand. A text passes if four of the five ports say yes. Watch what your phone says when
  nodes fail: was your answer recorded?
sources:
  - Nobody's figures. That a majority of the nodes must store an entry is the rule of Raft (Ongaro and Ousterhout, 2014).
start: 2025-06-02T18:00:00Z
horizon: 2d

capitals:
  cape:
    brief: Your lighthouse is new, so you want a light. You can also live with the radio. A horn is useless in a storm.
    policy: {replies_in: 10m..2h, red_lines: [{signal: horn}]}
  cove:
    brief: Many old boats come to you, and they have no radio. Say no to the radio.
    policy: {replies_in: 10m..2h, red_lines: [{signal: radio}]}
  dune:
    brief: There is often fog at your coast, and nobody sees a light. Say no to the light, unless it begins before midnight.
    policy: {replies_in: 10m..2h, red_lines: [{signal: light, begins: midnight}]}
  fjord:
    brief: Your ships are at sea already. You say yes only if the signal begins at sunset.
    policy: {replies_in: 10m..2h, needs: [{begins: sunset}]}
  reef:
    brief: You have the most dangerous rocks. Any signal is better than none, so say yes to every text.
    policy: {replies_in: 10m..2h}

terms:
  signal: {choice: {light: Light, horn: Horn, radio: Radio}, title: The signal}
  begins: {choice: {sunset: Sunset, midnight: Midnight}, title: It begins at}

procedures:
  vote:
    stages: [{name: vote, members: everyone, rule: {yes: 4}, window: 1d}]

plans:
  storm: {title: The storm signal, terms: {signal: light, begins: midnight}}

script:
  # Two of five nodes fail. The other three go on.
  - {at: 1h, crash: [dune, reef], for: 8h}
  - {at: 2h, propose: storm, by: cape}
  # A third one fails. Cove says yes, and its yes cannot be recorded.
  - {at: 2h, crash: fjord, for: 4h}
  # Only three like midnight. With sunset, all do.
  - {at: 15h, amend: storm, set: {begins: sunset}, by: fjord}

expect:
  - {recorded: consent, by: cove, at: 5h, not: true}
  - {recorded: consent, by: cove}
  - {plan: storm, outcome: open, at: 5h}
  - {plan: storm, version: 1, outcome: open, at: 14h}
  - {plan: storm, version: 2, outcome: adopted}

talk: 25m
news:
  - {left: 15m, text: The storm has reached the coast. Two nodes will fail in a minute.}
  - {left: 5m, text: The storm is over. All nodes run again.}
questions:
  - If two nodes fail, you can still vote. If three fail, you cannot. Why?
  - Suppose that you click Accept while three nodes are down. Have you accepted? Who knows it?
  - Four ports must say yes, and three nodes must run. Which of the two is politics?
  - What would happen with four nodes? Would it be safer than three?
