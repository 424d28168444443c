format: 2
scenario: energy-2025
title: "Ukraine 2025: a 30-day energy truce with two start dates"
about: |
  What is a truce worth if each side counts its own days, and nobody verifies? Public statements are assumed to be the
  parties' moves.

  This is what became of the plan in one-month-truce. Washington agrees separately with Moscow and with Kyiv. Moscow counts
  30 days without strikes on energy from 18 March 2025, and Kyiv counts from 25 March. Each accuses the other, each says that it
  is keeping its word, and nobody verifies. On 18 April Moscow says that the period is over. It will accept a Black Sea truce only
  once its agricultural bank is back in SWIFT, among other conditions, and Brussels refuses.

  Hypothetical: a single plan for two understandings that nobody signed, 17 April as its last day, the times of day, and that
  Moscow denies this particular accusation on that day.
sources:
  - Novaya Gazeta Europe, 28 March 2025 (separate statements; 18 or 25 March as the first day)
  - Reuters in the Hindustan Times, 28 March 2025 (Sudzha and Kherson; Kyiv denies; no independent finding)
  - AFP in the Business Recorder, 26 March 2025 (the condition for the Black Sea; the sanctions stay)
  - AFP in The Guardian (Nigeria), 18 April 2025 (Moscow says that the month is over)
zone: "+03:00"
start: 2025-03-18
horizon: 2mo
capitals:
  washington: {role: mediator}
  moscow: {role: belligerent}
  kyiv: {role: belligerent}
  brussels: {role: observer}
groups: {parties: [moscow, kyiv]}
terms:
  covered: {choice: {energy: Energy sites, civil: Energy sites and ports}, title: What may not be struck, withheld: false}
procedures:
  shuttle: {stages: [{members: parties, rule: unanimous, window: 10d}]}
plans:
  energy:
    title: No strikes on energy
    terms: {covered: energy}
    lasts: 2025-04-17 # 30d would count from the last consent
  sea:
    title: Safe navigation in the Black Sea
    requires: swift
    steps:
      swift: {title: The farm bank is back in SWIFT, by: brussels}
script:
  - {at: 17h, propose: energy, by: washington}
  - {at: 19h, consent: energy, by: moscow}
  - {at: 2025-03-24, propose: sea, by: washington}
  - {at: 2025-03-25T18:00:00, consent: energy, by: kyiv}
  - {at: 2025-03-25T18:00:00, consent: sea, by: parties}
  - {at: 2025-03-26, say: Sanctions stay, by: brussels}
  - {at: 2025-03-28, report: gas station at Sudzha, of: energy, against: kyiv, by: moscow}
  - {at: 2025-03-28, report: grid at Kherson, of: energy, against: moscow, by: kyiv}
  - {at: 2025-03-28, object: gas station at Sudzha, by: kyiv}
  - {at: 2025-03-28, object: grid at Kherson, by: moscow}
expect:
  - {refused: object, by: kyiv, not: true}
  - {refused: object, by: moscow, not: true}
  - {violated: energy, by: parties} # accusations count, denied or not
  - {plan: energy, agreement: in-force, at: 2025-04-17T23:59:00}
  - {plan: energy, agreement: expired, at: 2025-04-18}
  - {plan: sea, agreement: awaiting}
  - {plan: energy, agreement: expired}
