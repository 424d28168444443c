format: 2
scenario: the-council
title: A mission to Saltmarsh
about: |
  A council votes as the Security Council of the United Nations does: nine of fifteen must say yes, and none of the five
  permanent members may say no. Its members, the crisis and their wishes are invented.

  Twelve members say yes to the first text, and one veto stops it. The second text passes, although a permanent member does
  not vote for it.
brief: |
  In Saltmarsh, a small state, two armies fight for the only port. Thousands of people flee every day. The Council can send
  a mission.

  Fifteen members vote. Five are permanent: Alder, Birch, Cedar, Elm and Oak. Their names are those of trees. Ten are
  elected: they have the names of birds. A text passes if nine members or more say yes and no tree says no. To abstain is
  not to say no.

  The vote closes as soon as all fifteen have answered. So talk first, and answer last.
sources:
  - Charter of the United Nations, article 27 (nine votes; the concurring votes of the permanent members)
  - The crisis, the members and their wishes are nobody's.
start: 2025-06-02T09:00:00Z
horizon: 10d

capitals:
  alder:
    role: guarantor
    brief: |
      You buy oil from Saltmarsh. Never accept sanctions on oil. Everything else can be discussed.
    policy: {replies_in: 1h..8h, red_lines: [{sanctions: oil}]}
  birch:
    role: guarantor
    brief: |
      Saltmarsh is your neighbour. Foreign troops so close to your border are a danger: never accept them. Police or
      observers are welcome.
    policy: {replies_in: 1h..8h, red_lines: [{mission: troops}]}
  cedar:
    role: guarantor
    brief: |
      Weapons are the problem. You vote for a text only if it stops the weapons. You do not want to be the one who blocks
      it: if you are not happy, abstain.
    policy: {replies_in: 1h..8h, needs: [{sanctions: [arms, oil]}]}
  elm:
    role: guarantor
    brief: |
      You pay a quarter of every mission. Never accept one that is longer than 180 days.
    policy: {replies_in: 1h..8h, red_lines: [{length: 360d}]}
  oak:
    role: guarantor
    brief: |
      You think that observers only watch people die. You vote for a text only if it sends police or troops. But you have
      promised never to use your veto when people are fleeing: abstain instead.
    policy: {replies_in: 1h..8h, needs: [{mission: [police, troops]}]}
  finch:
    brief: &neighbour |
      The people who flee come to you. You need them to be safe at home. Vote only for a text that sends police or troops.
    policy: &protects {replies_in: 1h..8h, needs: [{mission: [police, troops]}]}
  heron: {brief: *neighbour, policy: *protects}
  lark:  {brief: *neighbour, policy: *protects}
  raven:
    brief: &trader |
      You live from trade with Saltmarsh. Sanctions on oil would cost you thousands of jobs: say no to them.
    policy: &trades {replies_in: 1h..8h, red_lines: [{sanctions: oil}]}
  robin: {brief: *trader, policy: *trades}
  stork: {brief: *trader, policy: *trades}
  swan:
    brief: &sender |
      Your soldiers and police officers will be sent. They need time to do their work. Vote only for a mission of 180 days or
      more.
    policy: &sends {replies_in: 1h..8h, needs: [{length: ">= 180d"}]}
  swift: {brief: *sender, policy: *sends}
  tern:
    brief: &careful |
      You are small, and you fear that large states send troops wherever they like. Say no to troops. You like short missions
      that the Council must discuss again: vote only for 180 days or less.
    policy: &fears {replies_in: 1h..8h, red_lines: [{mission: troops}], needs: [{length: "<= 180d"}]}
  wren: {brief: *careful, policy: *fears}

groups:
  trees: [alder, birch, cedar, elm, oak]

terms:
  mission:   {choice: {observers: Observers, police: Police, troops: Troops}, title: Who goes}
  sanctions: {choice: {none: None, arms: On weapons, oil: On oil too}, title: Sanctions}
  length:    {duration: [90d, 180d, 360d], title: How long}

procedures:
  resolution:
    binds: everyone
    stages: [{name: vote, members: everyone, rule: {yes: 9, no_objection_from: trees}, decides: at-close, window: 2d}]

plans:
  strong: {title: The text of Finch, terms: {mission: troops, sanctions: arms, length: 180d}, lasts: length}
  second: {title: The text of Swan, terms: {mission: police, sanctions: none, length: 180d}, lasts: length}

script:
  - {at: 0h, propose: strong, by: finch}
  - {at: 3d, propose: second, by: swan}

expect:
  - {plan: strong, outcome: vetoed, blocked_by: birch}
  - {plan: second, outcome: adopted}
  - {recorded: consent, by: cedar, plan: second, not: true}

talk: 40m
news:
  - {left: 25m, text: Four thousand people fled from Saltmarsh yesterday.}
  - {left: 15m, text: One of the two armies has received new weapons by ship.}
  - {left: 8m, text: The Council will vote in a few minutes. The port is burning.}
questions:
  - Which members could stop the text alone? Which ones only together?
  - What is the difference between a no and an abstention of a permanent member?
  - Did somebody threaten with a veto and not use it? What did they get for it?
  - How would you change the rule? Would all five trees accept the change?
