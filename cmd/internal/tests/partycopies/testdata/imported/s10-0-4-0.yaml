scenario: s10-0-4-0
title: S10-0-4-0
horizon: 30d

capitals:
  mediator: {name: Mediator, role: mediator} # proposes each draft that is no party’s paper, and is not asked
  isle:
    name: Isle
    policy: {}

terms:
  aid: {title: Aid, choice: {now: Now, later: Later}}
  tax: {title: Tax, choice: {cut: Cut, raise: Raise}}
  zone-0: {title: Zone 0, choice: {at-least-20-km-red-line-zzqb: "At least 20 km [Red Line, zzqb]", 10-km: 10 km, zzqc-redline-30-km: "zzqc redline: 30 km"}}
  zone-1: {title: Zone 1, choice: {30-km-red-line-zzqd: "30 km (red line: zzqd)", 30-km: 30 km, at-least-20-km-zzqe-red-line: At least 20 km zzqe red line}}
  zone-2: {title: Zone 2, choice: {the-un-red-line: "The UN; red line", the-un: The UN, the-un-red-line-2: "The UN; red-line"}}
  zone-3: {title: Zone 3, choice: {a-joint-centre-red-line-red-line-zzqh: "A joint centre (red line) (red line zzqh)", the-un: The UN, a-joint-centre-red-line-is-zzqi: "A joint centre; red-line is zzqi"}}
  zone-4: {title: Zone 4, choice: {30-km-red-line-is-zzqj: "30 km; Red Line is zzqj", 10-km: 10 km, at-least-20-km-red-line-zzqk: "At least 20 km [Red Line, zzqk]"}}
  zone-5: {title: Zone 5, choice: {drones-red-line-zzql: "Drones (red line: zzql)", the-un: The UN, redline-zzqm: "redline: zzqm"}}
  north-s-red-line-on-zzq: {title: "North's red line on zzq", choice: {zzq-first: Zzq first, zzq-second: Zzq second, zzq-third: Zzq third}}
  risk-assessment: {title: Risk assessment, choice: {zzq-by-june: Zzq by June, zzq-is-split: Zzq is split, zzq-waits: Zzq waits}}

procedures:
  signing:
    stages: [{members: [isle], rule: unanimous, window: 15d}]

plans:
  north-by-north:
    title: "North (by North)"
    terms:
      aid: now
      tax: cut
      zone-0: at-least-20-km-red-line-zzqb
      zone-1: 30-km-red-line-zzqd
      zone-2: the-un-red-line
      zone-3: a-joint-centre-red-line-red-line-zzqh
      zone-4: 30-km-red-line-is-zzqj
      zone-5: drones-red-line-zzql
      north-s-red-line-on-zzq: zzq-first
      risk-assessment: zzq-by-june
  south-by-south:
    title: "South (by South)"
    terms:
      aid: later
      tax: raise
      zone-0: 10-km
      zone-1: 30-km
      zone-2: the-un
      zone-3: the-un
      zone-4: 10-km
      zone-5: the-un
      north-s-red-line-on-zzq: zzq-second
      risk-assessment: zzq-is-split
  paper-of-isle:
    title: Paper of Isle
    terms:
      aid: now
      tax: cut
      zone-0: zzqc-redline-30-km
      zone-1: at-least-20-km-zzqe-red-line
      zone-2: the-un-red-line-2
      zone-3: a-joint-centre-red-line-is-zzqi
      zone-4: at-least-20-km-red-line-zzqk
      zone-5: redline-zzqm
      north-s-red-line-on-zzq: zzq-third
      risk-assessment: zzq-waits

script:
  - {at: 0h, propose: north-by-north, by: mediator}
  - {at: 0h, propose: south-by-south, by: mediator}
  - {at: 0h, propose: paper-of-isle, by: isle}
