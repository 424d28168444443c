format: 2
scenario: temporary-pause
title: "Ukraine 2025: the same truce, with and without guarantees"
about: |
  Does a truce last longer with a guarantee? This scenario assumes so, as London argued. Both truces, the pledges, the
  incidents and their dates are invented.

  London said that the worst of all outcomes would be a temporary pause, after which the fighting starts again. This
  had happened before. So London concluded that a deal must be defended, and that a European force does not deter
  without a US backstop.

  The scenario runs two plans side by side. They differ in one term: whether there is a guarantee. Both are adopted,
  and both have the same incident in the first week. A second incident follows only where there is no guarantee. This
  is London's argument. The file assumes that it is right, and shows what it would mean. The file also assumes that
  Moscow agrees to the second plan, although Moscow rejected a European force in March 2025.

  The first truce enters into force immediately, and ends on day 11. The second one starts later, because it waits until
  London, Paris and Washington have pledged what it promises.
sources:
  - News agency and newspaper reports before the London summit, 2 March 2025 (a temporary pause; the deal has to be
    defended; force and backstop go together)
  - Newspaper report on the London summit, 3 March 2025 (Europe does the heavy lifting, with US backing; one month)
start: 2025-04-01T08:00:00Z # an invented date: no such truce was reported
horizon: 45d
capitals:
  london: {role: mediator}
  paris:  {role: mediator}
  kyiv:   {role: belligerent}
  moscow: {role: belligerent}
  washington:
    role: guarantor
    policy: # pledges the backstop after Europe has pledged its force
      replies_in: 12h..1d
      joins: {backstop: {requires: {pledged: force, by: [london, paris]}}}

terms:
  truce:          {flag: true, title: The fighting stops}
  truce.duration: {duration: [30d], title: Length of the truce}
  guarantee:      {choice: {none: Nothing, force-and-backstop: A force and a backstop}, title: What stands behind it, withheld: false}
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
    collapses_after: 2 # in both plans, the second reported violation ends the truce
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
  # The parties' nodes have no link to each other. Both still receive the record from the leader.
  - {at: 0h, cut: [kyiv, moscow]}
  # Both plans are adopted within a day. The pause is in force, while the other plan waits for its pledges.
  - {at: 0h, propose: pause, by: paris}
  - {at: 0h, propose: guarded, by: london}
  - {at: 12h, consent: pause, by: [kyiv, moscow]}
  - {at: 12h, consent: guarded, by: [kyiv, moscow]}
  # Europe pledges the force. Washington's policy adds the backstop. Then the guarded truce begins.
  - {at: 1d, pledge: force, by: [london, paris]}
  # Day 7: an incident is reported under both agreements. Neither ends, because one violation is not enough.
  - {at: 6d, report: pause, of: truce, against: moscow, by: kyiv}
  - {at: 6d, report: guarded, of: truce, against: moscow, by: kyiv}
  # Day 11: a second incident, where there is no guarantee. Each side has now accused the other.
  - {at: 10d, report: pause, of: truce, against: kyiv, by: moscow}
  # A later incident is not a violation, because this truce is over.
  - {at: 12d, report: pause, of: truce, against: moscow, by: kyiv}
  # The guarded truce continues. Before its month ends, both parties ask for another month.
  - {at: 28d, extend: guarded, for: 30d, by: [kyiv, moscow]}

expect:
  - {plan: pause, outcome: adopted, within: 12h}
  - {plan: guarded, outcome: adopted, within: 12h}
  - {plan: pause, agreement: in-force, at: 20h}
  - {plan: guarded, agreement: awaiting, at: 20h}
  - {plan: guarded, agreement: in-force, at: 3d}
  - {plan: pause, agreement: in-force, at: 7d}
  - {plan: pause, agreement: collapsed, at: 11d}
  - {plan: pause, agreement: collapsed}
  - {recorded: report, plan: pause, by: [kyiv, moscow], within: 10d}
  - {refused: report, by: kyiv, plan: pause}
  - {pledged: force, by: [london, paris]}
  - {pledged: backstop, by: washington}
  - {plan: guarded, agreement: in-force, at: 40d} # extended beyond its first month
  - {plan: guarded, agreement: in-force}
