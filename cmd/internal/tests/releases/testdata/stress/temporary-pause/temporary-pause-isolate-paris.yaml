# Found by parley stress in temporary-pause. Paris cut off for more than 43 days, 4 hours and 4 minutes from 2 April 2025, 08:00: “The same truce, with guarantees” is not in force yet at the end.
scenario: temporary-pause-isolate-paris
title: "Ukraine 2025: the same truce, without guarantees and with them"
about: |
  London said that the worst of all outcomes would be a temporary pause, after which the fighting starts again. This
  had happened before. So London concluded that a deal must be defended, and that a European force does not deter
  without a US backstop.

  The scenario plays two texts at the same time. They differ in one term: whether there is a guarantee. Both are agreed,
  and both have the same incident in the first week. A second incident follows only where there is no guarantee. This
  is London's argument. The file assumes that it is right, and shows what it would mean. The file also assumes that
  Moscow agrees to the second text. In March 2025 Moscow rejected a European force.

  Watch that the first truce is in force at once, and ends on day 10. The second one starts later: it waits until
  London, Paris and Washington have pledged what it promises.
sources:
  - News agency and newspaper reports before the London summit, 2 March 2025 (a temporary pause; the deal has to be
    defended; force and backstop go together)
  - Newspaper report on the London summit, 3 March 2025 (Europe does the heavy lifting, with US backing; one month)
start: 2025-04-01T08:00:00Z # an invented date: the reports know no such truce
horizon: 45d

capitals:
  london: {role: mediator}
  paris:  {role: mediator}
  kyiv:   {role: belligerent}
  moscow: {role: belligerent}
  washington:
    role: guarantor
    policy: # it pledges the backstop after Europe has pledged its force
      replies_in: 12h..1d
      joins: {backstop: {requires: {pledged: force, by: [london, paris]}}}

terms:
  truce:          {flag: true, title: The fighting stops}
  truce.duration: {duration: [30d], title: Length of the truce}
  guarantee:      {choice: {none: Nothing, force-and-backstop: A force and a backstop}, title: What stands behind it}
  force:          {flag: true, title: A European force}
  backstop:       {flag: true, title: A US backstop}

procedures:
  truce:
    stages:
      - {name: parties, members: [kyiv, moscow], rule: {unanimous: true}, window: 3d}

plans:
  pause:
    title: A truce and nothing else
    procedure: truce
    terms: {truce: true, truce.duration: 30d, guarantee: none}
    lasts: truce.duration
    collapses_after: 2 # in both texts: the second reported violation ends the truce
  guarded:
    title: The same truce, with guarantees
    procedure: truce
    terms: {truce: true, truce.duration: 30d, guarantee: force-and-backstop}
    lasts: truce.duration
    collapses_after: 2
    requires:
      - {pledged: force, by: [london, paris]}
      - {pledged: backstop, by: washington}

script:
  # The machines of the parties have no line to each other. Both still receive the record from the leader.
  - {at: 0h, cut: [kyiv, moscow]}
  # Both texts are agreed within a day. The pause is in force; the other waits for its pledges.
  - {at: 0h, propose: pause, by: paris}
  - {at: 0h, propose: guarded, by: london}
  - {at: 12h, consent: pause, by: [kyiv, moscow]}
  - {at: 12h, consent: guarded, by: [kyiv, moscow]}
  # Europe pledges the force. Washington's policy adds the backstop. Then the guarded truce begins.
  - {at: 1d, isolate: paris, for: 43d4h5m}
  - {at: 1d, pledge: force, by: [london, paris]}
  # Day 6: an incident is reported under both texts. Neither truce ends: one violation is not enough.
  - {at: 6d, report: pause, of: truce, against: moscow, by: kyiv}
  - {at: 6d, report: guarded, of: truce, against: moscow, by: kyiv}
  # Day 10: a second incident, where there is no guarantee. Each side has now accused the other.
  - {at: 10d, report: pause, of: truce, against: kyiv, by: moscow}
  # A later incident is not a violation: this truce is over.
  - {at: 12d, report: pause, of: truce, against: moscow, by: kyiv}
  # The guarded truce goes on. Before its month ends, both ask for another month.
  - {at: 28d, extend: guarded, for: 30d, by: [kyiv, moscow]}
answers_wait: true
expect: [{plan: guarded, outcome: adopted, agreement: awaiting}]
