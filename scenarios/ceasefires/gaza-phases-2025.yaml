format: 2
scenario: gaza-phases-2025
title: "Gaza 2025: hostages exchanged for prisoners, and no second phase"
about: |
  The truce of January 2025 begins nearly three hours late, since the names of the first hostages are missing. It lasts
  42 days, or longer if the talks on the second phase continue. Those talks produce no agreement. The last week's exchange takes
  place four days late. Assumptions: only the first and last exchanges are simulated, and the mediators verify them.
sources:
  - Statement of the mediators in Doha, Cairo and Washington, 15 January 2025
  - Reports on the exchanges of 19 January and of 22 to 27 February 2025
start: 2025-01-17
horizon: 50d
capitals:
  israel: {role: belligerent}
  hamas: {role: belligerent}
  doha: {role: mediator}
groups: {parties: [israel, hamas]}
procedures:
  mediation: {stages: [{members: parties, rule: unanimous}]}
plans:
  phase-1:
    title: The first phase
    starts: 2025-01-19T06:30:00Z
    requires: names
    lasts: [42d, {plan: phase-2, is: open}]
    verified_by: doha
    steps:
      names: {title: The names are handed over, by: hamas}
      hostages-first: {title: The first hostages are freed, by: hamas, within: 1d}
      prisoners-first: {title: The first prisoners are freed, by: israel, requires: hostages-first, within: 1d}
      hostages-last: {title: The last hostages of the phase are freed, by: hamas, requires: prisoners-first, within: 2025-02-22}
      prisoners-last: {title: The last prisoners of the phase are freed, by: israel, requires: hostages-last, within: 1d}
  phase-2: {title: The second phase, requires: phase-1}
script:
  - {at: 1h, propose: phase-1, by: doha}
  - {at: 2h, consent: phase-1, by: parties}
  - {at: 2025-01-19T09:10:00Z, do: names, by: hamas}
  - {at: 2025-01-19T09:15:00Z, confirm: names, by: doha}
  - {at: 2025-01-19T15:00:00Z, do: hostages-first, by: hamas}
  - {at: 2025-01-19T15:30:00Z, confirm: hostages-first, by: doha}
  - {at: 2025-01-19T23:00:00Z, do: prisoners-first, by: israel}
  - {at: 2025-01-19T23:30:00Z, confirm: prisoners-first, by: doha}
  - {at: 2025-02-22T12:00:00Z, do: hostages-last, by: hamas}
  - {at: 2025-02-22T12:30:00Z, confirm: hostages-last, by: doha}
  - {at: 2025-02-27, do: prisoners-last, by: israel}
  - {at: 2025-02-27, confirm: prisoners-last, by: doha}
expect:
  - {plan: phase-1, agreement: awaiting, at: 2025-01-19T09:00:00Z}
  - {plan: phase-1, agreement: in-force, at: 2025-01-19T09:30:00Z}
  - {step: prisoners-last, is: late, at: 2025-02-25}
  - {step: prisoners-last, is: done}
  - {plan: phase-1, agreement: expired}
  - {plan: phase-2, outcome: open, not: true}
