format: 2
scenario: minsk-2015
title: "Donbas 2015: the thirteen Minsk measures, and which comes first"
about: |
  The ceasefire is to start on 15 February 2015, at midnight in Kyiv. Both sides begin to pull heavy weapons back by the second day, and
  finish within fourteen more. A prisoner exchange follows. The border is to change hands only after local elections; the sides never
  agreed on the order. On 22 February 2022 Moscow says that the agreement no longer exists.

  Hypothetical: who is bound and who owes each measure (both were disputed), the deadlines for prisoners, constitution and border,
  the times of day, and the claims, accusations and responses with their dates. Here the mission confirms no pull-back, and blames nobody.
sources:
  - The package of measures of 12 February 2015, points 1 to 4, as printed by The Moscow Times and the Kyiv Post
  - Wikipedia, "Minsk agreements" (the other measures; never fully carried out)
  - Reuters in the National Post, 22 February 2022 (Moscow says that the agreement no longer exists)
zone: "+02:00"
start: 2015-02-12
horizon: 2022-02-28
capitals:
  kyiv:
  moscow:
  donbas: {name: Armed formations in Donetsk and Luhansk}
  osce: {name: OSCE, role: observer}
groups: {sides: [kyiv, donbas]}
procedures:
  signing: {stages: [{rule: unanimous}]}
plans:
  package:
    title: The package of measures
    starts: 2015-02-15
    verified_by: osce
    steps:
      weapons: {title: Heavy weapons are pulled back, by: sides, within: 16d}
      resolution: {title: Parliament names the special area, by: kyiv, within: 2015-03-14}
      prisoners: {title: All prisoners are exchanged, by: sides, requires: weapons, within: 5d}
      amnesty: {title: An amnesty is law, by: kyiv}
      foreign-forces: {title: Foreign forces leave, by: moscow}
      constitution: {title: The constitution is reformed, by: kyiv, within: 2015-12-31}
      elections: {title: Local elections are held, by: sides}
      border: {title: Kyiv controls the border, by: moscow, requires: [elections, constitution], within: 2015-12-31}
script:
  - {at: 2015-02-12T11:00:00, propose: package, by: kyiv}
  - {at: 2015-02-12T11:30:00, consent: package, by: [moscow, donbas]}
  - {at: 2015-02-18, report: fighting at Debaltseve, of: package, against: donbas, by: kyiv}
  - {at: 2015-02-18, report: shelling near Donetsk, of: package, against: kyiv, by: donbas}
  - {at: 2015-03-07, do: weapons, by: sides}
  - {at: 2015-03-17, do: resolution, by: kyiv}
  - {at: 2015-03-18, confirm: resolution, by: osce}
  - {at: 2015-04-10, object: weapons, by: osce, saying: We cannot verify the pull-back}
  - {at: 2022-02-22, denounce: package, by: moscow}
expect:
  - {plan: package, agreement: awaiting, at: 2015-02-14T23:59:00}
  - {plan: package, agreement: in-force, at: 2015-02-15}
  - {step: weapons, is: due, at: 2015-03-02T23:59:00}
  - {step: weapons, is: late, at: 2015-03-03}
  - {step: resolution, is: late, at: 2015-03-16}
  - {step: resolution, is: done, at: 2015-03-18}
  - {step: constitution, is: late, at: 2016-01-02}
  - {step: border, is: waiting, at: 2016-01-02}
  - {step: prisoners, is: waiting}
  - {step: weapons, is: done, not: true}
  - {plan: package, agreement: collapsed}
