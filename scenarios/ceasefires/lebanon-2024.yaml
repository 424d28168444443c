format: 2
scenario: lebanon-2024
title: "Lebanon 2024: sixty days to withdraw, and an extended deadline"
about: |
  Hostilities are to end on 27 November 2024 at 04:00. Israel is to withdraw within 60 days while the Lebanese army deploys.
  Hours after that deadline, it is extended to 18 February. Israel then stays at five points; each side says that the other
  has not done its part.

  Hypothetical: that only Israel and Beirut are bound, the times of the moves, the 90 days as an alternative, the two accusations
  and their date, Beirut's claim on 18 February, and that the mechanism confirms nothing. Israel and Lebanon also sit in the
  real mechanism; here only its three other members verify.
sources:
  - Iran Front Page, 27 January 2025 (the time ended on 26 January at 02:00 UTC; Washington names 18 February; each side blames the other)
  - Proto Thema, January 2025 (Beirut accepts 18 February)
  - Naharnet, February 2025 (60 days for both duties; the mechanism; the five points)
zone: "+02:00"
start: 2024-11-26
horizon: 2025-03-31
capitals:
  israel: {role: belligerent}
  beirut: {role: belligerent}
  hezbollah: {role: belligerent}
  washington: {role: mediator}
  paris: {role: mediator}
  unifil: {name: UNIFIL, role: observer}
groups: {parties: [israel, beirut]}
terms:
  days: {duration: [60d, 90d], title: Time to withdraw and to deploy}
procedures:
  announcement: {stages: [{members: parties, rule: unanimous}]}
plans:
  cessation:
    title: The cessation of hostilities
    starts: 2024-11-27T04:00:00
    terms: {days: 60d}
    verified_by: [washington, paris, unifil]
    steps:
      withdrawal: {title: Israel withdraws behind the Blue Line, by: israel, within: days}
      deployment: {title: The Lebanese army deploys in the south, by: beirut, within: days}
script:
  - {at: 12h, propose: cessation, by: washington}
  - {at: 22h, consent: cessation, by: parties}
  - {at: 2024-12-02, report: mortar fire, of: cessation, against: hezbollah, by: israel} # the accused is not bound
  - {at: 2024-12-02, report: air strikes, of: cessation, against: israel, by: beirut}
  - {at: 2025-01-26T23:00:00, extend: withdrawal, for: 2025-02-18, by: parties}
  - {at: 2025-01-26T23:00:00, extend: deployment, for: 2025-02-18, by: parties}
  - {at: 2025-02-18T12:00:00, do: deployment, by: beirut}
expect:
  - {refused: report, by: israel}
  - {step: withdrawal, is: due, at: 2025-01-26T03:59:00}
  - {step: withdrawal, is: late, at: 2025-01-26T04:00:00}
  - {step: deployment, is: late, at: 2025-01-26T04:00:00}
  - {step: withdrawal, is: due, at: 2025-02-10}
  - {step: withdrawal, is: late, at: 2025-02-20}
  - {step: deployment, is: due, at: 2025-02-20} # claimed, but neither confirmed nor denied
  - {plan: cessation, agreement: in-force}
