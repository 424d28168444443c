format: 2
scenario: the-convoy
title: Who sends ships to the island?
about: |
  An island has no food, and four states plan a convoy. Each would like the others to send the ships. Nothing here
  happened: the states and their points are made up for an exercise.

  Amber asks the others for ships and offers one of its own. Nobody follows. When Amber sends three, the others send theirs.
brief: |
  A storm has destroyed the harbour of an island, and people there have no food. Four states can send ships: Amber, Coral,
  Jade and Opal. The more ships go, the more people are saved, and all four gain from it. But each ship costs the state that
  sends it.

  You decide how many ships each state sends. The convoy goes through the waters of all four, so all four must accept.
sources:
  - Nobody's figures. The form is that of a public good, as experiments in economics use it.
start: 2025-06-02T09:00:00Z
horizon: 15d

capitals:
  amber:
    role: guarantor
    brief: |
      You have the largest fleet, and a ship costs you little. The others look at you. You do not want to pay for everybody:
      if the others send almost nothing, your voters will be angry.
    scores:
      amber-ships: {"0": 30, "1": 26, "2": 20, "3": 12}
      coral-ships: {"0": 0, "1": 10, "2": 18, "3": 24}
      jade-ships: {"0": 0, "1": 10, "2": 18, "3": 24}
      opal-ships: {"0": 0, "1": 12, "2": 16, "3": 18}
    walk_away: 45
    policy: {replies_in: 6h..24h}
  coral:
    role: mediator
    brief: |
      You have good ships, but the fishing season begins, and you need them at home. You will not move before Amber does:
      never accept a text in which Amber sends fewer than two ships.
    scores:
      amber-ships: {"0": 0, "1": 10, "2": 20, "3": 28}
      coral-ships: {"0": 30, "1": 24, "2": 14, "3": 0}
      jade-ships: {"0": 0, "1": 8, "2": 14, "3": 18}
      opal-ships: {"0": 0, "1": 8, "2": 12, "3": 14}
    walk_away: 45
    policy: {replies_in: 6h..24h, needs: [{amber-ships: ">= 2"}]}
  jade:
    role: mediator
    brief: |
      Many people from the island live with you, and they want you to help. Your ships are old, and each journey is
      expensive. You do not want to be the only small state that helps: never accept a text in which Coral sends nothing.
    scores:
      amber-ships: {"0": 0, "1": 12, "2": 22, "3": 30}
      coral-ships: {"0": 0, "1": 10, "2": 16, "3": 20}
      jade-ships: {"0": 24, "1": 20, "2": 10, "3": 0}
      opal-ships: {"0": 0, "1": 8, "2": 12, "3": 14}
    walk_away: 50
    policy: {replies_in: 6h..24h, needs: [{coral-ships: ">= 1"}]}
  opal:
    role: mediator
    brief: |
      You are the smallest of the four and the nearest to the island. If nobody helps, its people will come to you in boats.
      You have only three ships. One you can send. More would leave your own coast without any.
    scores:
      amber-ships: {"0": 0, "1": 10, "2": 18, "3": 24}
      coral-ships: {"0": 0, "1": 6, "2": 12, "3": 16}
      jade-ships: {"0": 0, "1": 6, "2": 12, "3": 16}
      opal-ships: {"0": 40, "1": 34, "2": 16, "3": 0}
    walk_away: 60
    policy: {replies_in: 6h..24h}

terms:
  amber-ships: {quantity: 0..3, step: 1, title: Ships of Amber}
  coral-ships: {quantity: 0..3, step: 1, title: Ships of Coral}
  jade-ships:  {quantity: 0..3, step: 1, title: Ships of Jade}
  opal-ships:  {quantity: 0..3, step: 1, title: Ships of Opal}

procedures:
  convoy:
    stages: [{name: convoy, members: everyone, rule: unanimous, window: 10d}]

plans:
  convoy: {title: The convoy, terms: {amber-ships: 1, coral-ships: 2, jade-ships: 2, opal-ships: 2}}

script:
  - {at: 0h, propose: convoy, by: amber}
  - {at: 3d, amend: convoy, set: {amber-ships: 3, opal-ships: 1}, by: amber}

expect:
  - {plan: convoy, version: 1, outcome: open, blocked_by: coral, at: 2d}
  - {plan: convoy, outcome: adopted, version: 2, within: 5d}

talk: 30m
news:
  - {left: 20m, text: The island has food for one week.}
  - {left: 12m, text: A newspaper asks why the richest state does not go first., to: amber}
  - {left: 6m, text: "Good weather for three days. After that, no ship can land."}
questions:
  - Who promised first? What happened then?
  - Did somebody wait for the others? Was it clever, and was it fair?
  - Would you have promised more if the promises had been secret until the end?
