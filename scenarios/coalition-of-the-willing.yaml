format: 2
scenario: coalition-of-the-willing
title: "Ukraine 2025: who joins a force, who considers it, who declines"
about: |
  Does a force come about if most capitals wait for others, and for a US backstop? Reports say that London and Paris
  would lead it. All other pledges, the vote, the fault and their days are invented.

  In the first week of March 2025 some twenty countries were said to be able to join a force that London and Paris
  would lead after a truce. Four said publicly that they considered it; Ottawa, Copenhagen and Stockholm were among
  those that did not rule it out, Berlin, Madrid and Warsaw among those that had not offered to join. London held that
  the force needs a US backstop; Washington had not promised one.

  At first two lead, few follow, and the force waits. No report says that those who follow here had pledged. On day 15
  Washington pledges the backstop, which is a hypothesis. How many others each capital waits for is also invented. The
  reports give no number of troops, so a pledge is only a yes.

  Watch two reasons to wait. Dublin's pledge waits for the backstop: this is politics. Canberra's pledge waits until a
  link works again: this is a technical failure.
sources:
  - Newspaper report on the planned peacekeeping force, 6 March 2025 (twenty countries; who considers, who does not rule
    it out; Moscow's position)
  - Newspaper report on the London summit, 3 March 2025 (who has not offered to join; no US guarantee so far)
  - News agency report on the invitations to the summit, 2 March 2025 (Rome and The Hague among those invited)
start: 2025-03-05T12:00:00Z # the day of the meeting of officials from the countries that could join
horizon: 30d
capitals: # eighteen: those that the reports name
  london:     {role: mediator}
  paris:      {role: mediator}
  kyiv:       {role: belligerent}
  # They do not rule it out: each pledges after some others have pledged.
  copenhagen: {policy: &soon {replies_in: 6h..2d, joins: {force: 2}}}
  stockholm:  {policy: *soon}
  ottawa:     {policy: {replies_in: 6h..2d, joins: {force: 3}}}
  # They consider it: each waits for the backstop, and for some others.
  ankara:
    policy: &considers
      replies_in: 12h..2d
      joins: {force: {when: 5, requires: {pledged: backstop, by: washington}}}
  canberra:   {role: mediator} # by the script
  dublin:     {policy: *considers}
  luxembourg: {policy: *considers}
  # They were invited to the summit, but the reports do not mention their troops. Rome was expected to take a key role,
  # so here it acts like those who consider it. The Hague stands for those who wait for most others.
  rome:       {policy: *considers}
  the-hague:
    name: The Hague
    policy:
      replies_in: 12h..2d
      joins: {force: {when: 8, requires: {pledged: backstop, by: washington}}}
  # They have not offered to join: they abstain on the plan, and their policy has no pledge.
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
  coalition: # only the two that lead the coalition, and Kyiv, must agree
    stages:
      - {name: coalition, members: coalition, rule: {consent_of: [london, paris, kyiv]}, window: 10d}

plans:
  stabilisation:
    title: A force of the willing
    procedure: coalition
    terms: {force: true}
    requires: # when it is adopted, the plan waits for these pledges
      - {pledged: force, by_at_least: 8}
      - {pledged: backstop, by: washington}

script:
  # Those who lead pledge first. Copenhagen, Stockholm and Ottawa follow by their policies.
  - {at: 0h, pledge: force, by: [london, paris]}
  - {at: 2h, propose: stabilisation, by: london}
  # Moscow rejects the force. It is not a member of the coalition, so it has no veto here. It can only speak.
  - {at: 1d, say: No European peacekeepers, by: moscow}
  - {at: 1d1h, veto: stabilisation, by: moscow}
  - {at: 3d, consent: stabilisation, by: [paris, kyiv]} # adopted, but it waits for the pledges
  # Dublin pledges under a condition, as its policy would. The pledge is in the record, but does not count yet.
  - {at: 4d, pledge: force, by: dublin, if: {pledged: backstop, by: washington}}
  # Canberra is cut off before it answers. Its yes has no condition, but it cannot be recorded.
  - {at: 10d, isolate: canberra, for: 6d}
  - {at: 11d, pledge: force, by: canberra}
  # Suppose that the backstop comes. Now Dublin's condition holds, and the others follow.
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
