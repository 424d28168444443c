scenario: s10-0-6-0
title: S10-0-6-0
horizon: 30d

capitals:
  mediator: {name: Mediator, role: mediator} # proposes each draft that is no party’s paper, and is not asked
  north:
    name: North
    policy:
      needs:
        - {zone-2: the-un}
  south:
    name: South
    policy: {}
  isle:
    name: Isle
    policy:
      needs:
        - {zone-2: the-un}

terms:
  aid: {title: Aid, choice: {now: Now, later: Later}}
  tax: {title: Tax, choice: {cut: Cut, raise: Raise}}
  zone-0: {title: Zone 0, choice: {at-least-20-km-red-line-zzqb: "At least 20 km [Red Line, zzqb]", 10-km: 10 km, zzqc-redline-30-km: "zzqc redline: 30 km"}}
  zone-1: {title: Zone 1, choice: {30-km-red-line-zzqd: "30 km (red line: zzqd)", 30-km: 30 km, at-least-20-km-zzqe-red-line: At least 20 km zzqe red line}}
  zone-2: {title: Zone 2, choice: {the-un: The UN, something-else: Something else}}
  zone-3: {title: Zone 3, choice: {a-joint-centre-red-line-zzqh: "A joint centre (red line zzqh)", the-un: The UN, a-joint-centre-red-line-is-zzqi: "A joint centre; red-line is zzqi"}}
  zone-4: {title: Zone 4, choice: {30-km-red-line-is-zzqj: "30 km; Red Line is zzqj", 10-km: 10 km, at-least-20-km-red-line-zzqk: "At least 20 km [Red Line, zzqk]"}}
  zone-5: {title: Zone 5, choice: {drones-red-line-zzql: "Drones (red line: zzql)", the-un: The UN, redline-zzqm: "redline: zzqm"}}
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
      zone-0: at-least-20-km-red-line-zzqb
      zone-1: 30-km-red-line-zzqd
      zone-2: the-un
      zone-3: a-joint-centre-red-line-zzqh
      zone-4: 30-km-red-line-is-zzqj
      zone-5: drones-red-line-zzql
      north-s-red-line-on-zzq: zzq-first
      risk-assessment: zzq-by-june
  paper-of-south:
    title: Paper of South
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
    title: Position of Isle
    working: true
    terms:
      aid: now
      tax: cut
      zone-0: zzqc-redline-30-km
      zone-1: at-least-20-km-zzqe-red-line
      zone-2: the-un
      zone-3: a-joint-centre-red-line-is-zzqi
      zone-4: at-least-20-km-red-line-zzqk
      zone-5: redline-zzqm
      north-s-red-line-on-zzq: zzq-third
      risk-assessment: zzq-waits

script:
  - {at: 0h, propose: paper-of-north, by: north}
  - {at: 0h, propose: paper-of-south, by: south}
  - {at: 0h, propose: paper-of-isle, by: isle}

unread: # the briefing quotes these words, and nothing is computed from them
  - {party: north, term: zone-0, heading: Position, words: "At least 20 km [Red Line, zzqb]"}
  - {party: isle, term: zone-0, heading: Position, words: "zzqc redline: 30 km"}
  - {party: north, term: zone-1, heading: Position, words: "30 km (red line: zzqd)"}
  - {party: isle, term: zone-1, heading: Position, words: At least 20 km zzqe red line}
  - {party: north, term: zone-3, heading: Position, words: "A joint centre (red line) (red line zzqh)"}
  - {party: isle, term: zone-3, heading: Position, words: "A joint centre; red-line is zzqi"}
  - {party: north, term: zone-4, heading: Position, words: "30 km; Red Line is zzqj"}
  - {party: isle, term: zone-4, heading: Position, words: "At least 20 km [Red Line, zzqk]"}
  - {party: north, term: zone-5, heading: Position, words: "Drones (red line: zzql)"}
  - {party: isle, term: zone-5, heading: Position, words: "redline: zzqm"}
