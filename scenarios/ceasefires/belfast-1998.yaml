format: 2
scenario: belfast-1998
title: "Northern Ireland 1998: two referendums, and weapons given up years late"
about: |
  Can an agreement survive an obligation that is years overdue? The scenario assumes that two parties represent all the
  others, and that each is responsible for the groups close to it.

  The Good Friday Agreement needs the parties, both governments and two referendums. It enters into force at the end
  of 1999. Weapons are to be out of use two years after the referendums. A commission confirms it in 2005 for republican
  groups, and in 2009 and 2010 for loyalist ones. The delay does not end the agreement.
sources:
  - Agreement reached in the multi-party negotiations, 10 April 1998, section on decommissioning
  - Reports of the Independent International Commission on Decommissioning, 26 September 2005 and 4 July 2011
start: 1998-04-10
horizon: 4400d
capitals:
  london:
  dublin:
  republicans: {name: Republican parties, role: belligerent}
  loyalists: {name: Loyalist parties, role: belligerent}
  voters-north: {name: Voters of the North}
  voters-south: {name: Voters of the South}
  commission: {name: Commission on Decommissioning, role: observer}
procedures:
  talks:
    stages:
      - {name: talks, members: [london, dublin, republicans, loyalists], rule: unanimous}
      - {name: referendums, members: [voters-north, voters-south], rule: unanimous, window: 1998-05-22}
plans:
  agreement:
    title: The agreement of Good Friday
    starts: 1999-12-02
    verified_by: commission
    steps:
      republican-weapons: {title: Republican weapons are given up, by: republicans, within: 2000-05-22}
      loyalist-weapons: {title: Loyalist weapons are given up, by: loyalists, within: 2000-05-22}
script:
  - {at: 1h, propose: agreement, by: london}
  - {at: 2h, consent: agreement, by: [dublin, republicans, loyalists]}
  - {at: 1998-05-22T20:00:00Z, consent: agreement, by: [voters-north, voters-south]}
  - {at: 2005-09-26, do: republican-weapons, by: republicans}
  - {at: 2005-09-26, confirm: republican-weapons, by: commission}
  - {at: 2010-02-08, do: loyalist-weapons, by: loyalists}
  - {at: 2010-02-08, confirm: loyalist-weapons, by: commission}
expect:
  - {plan: agreement, outcome: adopted, within: 43d}
  - {plan: agreement, agreement: awaiting, at: 1999-12-01}
  - {step: republican-weapons, is: late, at: 2000-06-01}
  - {step: loyalist-weapons, is: late, at: 2005-10-01}
  - {violated: agreement, times: 2}
  - {step: republican-weapons, is: done}
  - {step: loyalist-weapons, is: done}
  - {plan: agreement, agreement: in-force}
