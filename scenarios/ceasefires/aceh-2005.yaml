format: 2
scenario: aceh-2005
title: "Aceh 2005: weapons in exchange for withdrawals, in four rounds"
about: |
  The Free Aceh Movement hands in its 840 weapons in four rounds. After each round, Jakarta withdraws soldiers. Monitors
  from the European Union and ASEAN countries verify both. If one side did not do its part, the other could wait
  without being overdue. Hypothetical: each round is due within a month of the last withdrawal.
sources:
  - Memorandum of understanding, Helsinki, 15 August 2005, section 4
  - Aceh Monitoring Mission, September 2005 to December 2006
start: 2005-08-15
horizon: 150d
capitals:
  jakarta: {role: belligerent}
  gam: {name: Free Aceh Movement, role: belligerent}
  monitors: {name: Aceh Monitoring Mission, role: observer}
procedures:
  signing: {stages: [{rule: unanimous}]}
plans:
  memorandum:
    title: The Helsinki memorandum
    verified_by: monitors
    steps:
      weapons-1: {title: The first lot of weapons is handed in, by: gam, within: 2005-09-18}
      soldiers-1: {title: The first group of soldiers leaves, by: jakarta, requires: weapons-1, within: 30d}
      weapons-2: {title: The second lot of weapons is handed in, by: gam, requires: soldiers-1, within: 30d}
      soldiers-2: {title: The second group of soldiers leaves, by: jakarta, requires: weapons-2, within: 30d}
      weapons-3: {title: The third lot of weapons is handed in, by: gam, requires: soldiers-2, within: 30d}
      soldiers-3: {title: The third group of soldiers leaves, by: jakarta, requires: weapons-3, within: 30d}
      weapons-4: {title: The last lot of weapons is handed in, by: gam, requires: soldiers-3, within: 2005-12-31}
      soldiers-4: {title: The last group of soldiers leaves, by: jakarta, requires: weapons-4, within: 2005-12-31}
script:
  - {at: 0h, propose: memorandum, by: jakarta}
  - {at: 0h, consent: memorandum, by: gam}
  - {at: 2005-09-17, do: weapons-1, by: gam}
  - {at: 2005-09-18, confirm: weapons-1, by: monitors}
  - {at: 2005-09-26, do: soldiers-1, by: jakarta}
  - {at: 2005-09-27, confirm: soldiers-1, by: monitors}
  - {at: 2005-10-20, do: weapons-2, by: gam}
  - {at: 2005-10-21, confirm: weapons-2, by: monitors}
  - {at: 2005-10-25, do: soldiers-2, by: jakarta}
  - {at: 2005-10-26, confirm: soldiers-2, by: monitors}
  - {at: 2005-11-21, do: weapons-3, by: gam}
  - {at: 2005-11-22, confirm: weapons-3, by: monitors}
  - {at: 2005-11-28, do: soldiers-3, by: jakarta}
  - {at: 2005-11-29, confirm: soldiers-3, by: monitors}
  - {at: 2005-12-19, do: weapons-4, by: gam}
  - {at: 2005-12-21, confirm: weapons-4, by: monitors}
  - {at: 2005-12-29, do: soldiers-4, by: jakarta}
  - {at: 2005-12-31, confirm: soldiers-4, by: monitors}
expect:
  - {step: soldiers-2, is: waiting, at: 2005-10-01}
  - {step: soldiers-4, is: done}
  - {violated: memorandum, not: true}
  - {plan: memorandum, agreement: in-force}
