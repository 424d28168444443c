format: 2
scenario: coalition-of-the-willing
title: "Ukraine 2025: who joins a force, who considers it, who declines"
about: |
  Is a force formed if most capitals wait for others, and for a US backstop? Reported: London and Paris would lead
  the force. Invented: all other pledges, the vote, the fault and their dates.

  In the first week of March 2025 some twenty countries were said to be able to join a force that London and Paris
  would lead after a truce. Four said publicly that they were considering it. Ottawa, Copenhagen and Stockholm were among
  those that did not rule it out; Berlin, Madrid and Warsaw were among those that had not offered to join. London argued
  that the force needed a US backstop, which Washington had not promised.

  At first, too few capitals follow the two leaders. No report says that the followers really pledged. On day 15
  Washington pledges the backstop, which is hypothetical. How many others each capital waits for is also invented. The
  reports give no troop numbers, so a pledge is a simple yes.

  Watch for two kinds of delay. Dublin's pledge waits for the backstop, which is a political reason. Canberra's pledge
  waits until a link is repaired, which is a technical one.
sources:
  - Newspaper report on the planned peacekeeping force, 6 March 2025 (twenty countries; who considers, who does not rule
    it out; Moscow's position)
  - Newspaper report on the London summit, 3 March 2025 (who has not offered to join; no US guarantee so far)
  - News agency report on the invitations to the summit, 2 March 2025 (Rome and The Hague among those invited)
start: 2025-03-05T12:00:00Z # the day when officials from the potential members met
horizon: 30d
capitals: # the eighteen that the reports name
  london:     {role: mediator}
  paris:      {role: mediator}
  kyiv:       {role: belligerent}
  # These have not ruled it out: each pledges after some others have.
  copenhagen: {policy: &soon {replies_in: 6h..2d, joins: {force: 2}}}
  stockholm:  {policy: *soon}
  ottawa:     {policy: {replies_in: 6h..2d, joins: {force: 3}}}
  # These are considering it: each waits for the backstop, and for some others.
  ankara:
    policy: &considers
      replies_in: 12h..2d
      joins: {force: {when: 5, requires: {pledged: backstop, by: washington}}}
  canberra:   {role: mediator} # scripted
  dublin:     {policy: *considers}
  luxembourg: {policy: *considers}
  # These were invited to the summit, but the reports do not mention their troops. Rome was expected to take a key role,
  # so here it acts like the previous group. The Hague represents the capitals that wait for most others.
  rome:       {policy: *considers}
  the-hague:
    name: The Hague
    policy:
      replies_in: 12h..2d
      joins: {force: {when: 8, requires: {pledged: backstop, by: washington}}}
  # These have not offered to join: they abstain on the plan, and never pledge.
  berlin:     {policy: &declines {replies_in: 1d..2d, otherwise: abstain}}
  madrid:     {policy: *declines}
  warsaw:     {policy: *declines}
  washington: {role: guarantor}
  moscow:     {role: belligerent}
  brussels:   {role: observer}

groups:
  leads:        [london, paris]
  not-excluded: [copenhagen, stockholm, ottawa]
  considering:  [ankara, canberra, dublin, luxembourg]
  not-said:     [rome, the-hague]
  not-offered:  [berlin, madrid, warsaw]
  coalition:    [leads, kyiv, not-excluded, considering, not-said, not-offered]

terms:
  force:    {flag: true, title: Troops for a force after a truce}
  backstop: {flag: true, title: A US backstop for the force}

procedures:
  coalition: # only Kyiv and the coalition's two leaders must agree
    stages:
      - {name: coalition, members: coalition, rule: {consent_of: [london, paris, kyiv]}, window: 10d}

plans:
  stabilisation:
    title: A force of the willing
    procedure: coalition
    terms: {force: true}
    requires: # once adopted, the plan waits for these pledges
      - {pledged: force, by_at_least: 8}
      - {pledged: backstop, by: washington}

script:
  # The two leaders pledge first. Copenhagen, Stockholm and Ottawa follow automatically.
  - {at: 0h, pledge: force, by: [london, paris]}
  - {at: 2h, propose: stabilisation, by: london}
  # Moscow rejects the force. It is not a member of the coalition, so it has no veto, and can only make a statement.
  - {at: 1d, say: No European peacekeepers, by: moscow}
  - {at: 1d1h, veto: stabilisation, by: moscow}
  - {at: 3d, consent: stabilisation, by: [paris, kyiv]} # adopted, but waiting for the pledges
  # Dublin makes a conditional pledge, as its policy would. The pledge is recorded, but does not count yet.
  - {at: 4d, pledge: force, by: dublin, if: {pledged: backstop, by: washington}}
  # Canberra is isolated before it responds. Its pledge is unconditional, but cannot be recorded.
  - {at: 10d, isolate: canberra, for: 6d}
  - {at: 11d, pledge: force, by: canberra}
  # Suppose that Washington pledges the backstop. Dublin's condition is now met, and the others follow.
  - {at: 14d, pledge: backstop, by: washington}

expect:
  - {pledged: force, by: [london, paris], at: 6h}
  - {pledged: force, by: not-excluded, at: 8d}
  - {pledged: force, by_at_least: 6, at: 13d, not: true} # only five have pledged
  - {pledged: force, by: dublin, at: 13d, not: true}
  - {pledged: backstop, at: 13d, not: true}
  - {plan: stabilisation, outcome: adopted, within: 3d}
  - {plan: stabilisation, agreement: awaiting, at: 13d}
  - {refused: veto, by: moscow, plan: stabilisation}
  - {pledged: force, by: dublin, at: 14d}
  - {pledged: force, by: canberra, at: 15d, not: true}
  - {recorded: pledge, by: canberra, within: 16d}
  - {plan: stabilisation, agreement: in-force}
  - {pledged: force, by: [leads, not-excluded, considering, not-said]}
  - {pledged: force, by: berlin, not: true}
  - {pledged: force, by: madrid, not: true}
  - {pledged: force, by: warsaw, not: true}
