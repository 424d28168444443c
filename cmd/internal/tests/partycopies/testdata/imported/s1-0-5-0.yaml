scenario: s1-0-5-0
title: S1-0-5-0
horizon: 30d

capitals:
  mediator: {name: Mediator, role: mediator} # proposes each draft that is no party’s paper, and is not asked
  north:
    name: North
    policy:
      needs:
        - {zone-0: the-un}
        - {zone-3: the-un-red-line-zzqh}
  south:
    name: South
    policy: {}
  isle:
    name: Isle
    policy:
      needs:
        - {zone-0: a-joint-centre}

terms:
  aid: {title: Aid, choice: {now: Now, later: Later}}
  tax: {title: Tax, choice: {cut: Cut, raise: Raise}}
  zone-0: {title: Zone 0, choice: {the-un: The UN, a-joint-centre: A joint centre}}
  zone-1: {title: Zone 1, choice: {zzqd-red-line-10-km: "zzqd red line: 10 km", 10-km: 10 km, zzqe-red-line-30-km: "zzqe red line: 30 km"}}
  zone-2: {title: Zone 2, choice: {a-joint-centre-redline-is-zzqf: "A joint centre; redline is zzqf", drones: Drones, the-un-red-line-is-zzqg: "The UN; red line is zzqg"}}
  zone-3: {title: Zone 3, choice: {the-un-red-line-zzqh: "The UN (Red Line zzqh)", drones: Drones, zzqi-is-their-red-line: zzqi is their Red Line}}
  zone-4: {title: Zone 4, choice: {red-line-zzqj: "red-line: zzqj", 10-km: 10 km, at-least-20-km-redline-zzqk: "At least 20 km (redline: zzqk)"}}
  zone-5: {title: Zone 5, choice: {30-km-zzql-red-line: 30 km zzql Red Line, 30-km: 30 km, 30-km-red-line-is-zzqm: "30 km; red-line is zzqm"}}
  north-s-red-line-on-zzq: {title: "North's red line on zzq", choice: {zzq-first: Zzq first, zzq-second: Zzq second, zzq-third: Zzq third}}
  risk-assessment: {title: Risk assessment, choice: {zzq-by-june: Zzq by June, zzq-is-split: Zzq is split, zzq-waits: Zzq waits}}

procedures:
  signing:
    stages: [{members: [north, south, isle], rule: unanimous, window: 15d}]

plans:
  paper-of-north:
    title: Paper of North
    terms:
      aid: now
      tax: cut
      zone-0: the-un
      zone-1: zzqd-red-line-10-km
      zone-2: a-joint-centre-redline-is-zzqf
      zone-3: the-un-red-line-zzqh
      zone-4: red-line-zzqj
      zone-5: 30-km-zzql-red-line
      north-s-red-line-on-zzq: zzq-first
      risk-assessment: zzq-by-june
  paper-of-south:
    title: Paper of South
    terms:
      aid: later
      tax: raise
      zone-0: the-un
      zone-1: 10-km
      zone-2: drones
      zone-3: drones
      zone-4: 10-km
      zone-5: 30-km
      north-s-red-line-on-zzq: zzq-second
      risk-assessment: zzq-is-split
  paper-of-isle:
    title: Position of Isle
    working: true
    terms:
      aid: now
      tax: cut
      zone-0: a-joint-centre
      zone-1: zzqe-red-line-30-km
      zone-2: the-un-red-line-is-zzqg
      zone-3: zzqi-is-their-red-line
      zone-4: at-least-20-km-redline-zzqk
      zone-5: 30-km-red-line-is-zzqm
      north-s-red-line-on-zzq: zzq-third
      risk-assessment: zzq-waits

script:
  - {at: 0h, propose: paper-of-north, by: north}
  - {at: 0h, propose: paper-of-south, by: south}
  - {at: 0h, propose: paper-of-isle, by: isle}
