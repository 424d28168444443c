format: 2
scenario: yemen-2022
title: "Yemen 2022: two months with weekly flights, renewed twice"
about: |
  A two-month truce from 2 April 2022 provides for 18 fuel ships, two flights a week, and a meeting on opening roads in Taiz.
  The first flight leaves on 16 May; the sides blame each other for the delay. The truce is renewed on 2 June and 2 August.
  A broader six-month proposal, which covers salaries, is not agreed by 2 October.

  Hypothetical: that the government owes the flights, one entry for each later week, that both must open roads, the times of day, the
  figures in the broader proposal, the government's consent to it, and that it fails over salaries alone.
sources:
  - Al Arabiya, 4 April 2022 (two months; 18 ships; two flights a week)
  - Asharq Al-Awsat, 25 April 2022 (the sides blame each other for the delay)
  - Associated Press, 16 May 2022 (the first flight)
  - The Siasat Daily, August 2022 (the renewals of 2 June and 2 August)
  - Statement of the UN envoy on ReliefWeb, October 2022 (the proposal of 1 October; no agreement)
  - Arab News, 13 October 2022 (the dispute over salaries)
zone: "+03:00"
start: 2022-04-01
horizon: 2022-10-15
capitals:
  government: {name: Government of Yemen, role: belligerent}
  ansar-allah: {name: Ansar Allah, role: belligerent, policy: {needs: [{salaries: all}]}}
  envoy: {name: UN envoy, role: mediator}
groups: {parties: [government, ansar-allah]}
terms:
  ships: {quantity: 0..60, unit: ships, title: Fuel ships into Hudaydah}
  flights: {quantity: 0..14, unit: flights a week, title: Flights from Sanaa}
  salaries: {choice: {none: Not paid, civil: Civil servants, all: Civil servants and soldiers}, title: Salaries}
procedures:
  shuttle: {stages: [{members: parties, rule: unanimous, window: 5d}]}
plans:
  truce:
    title: The truce
    terms: {ships: 18, flights: 2}
    starts: 2022-04-02T19:00:00
    lasts: 2mo
    steps:
      airport: {title: The flights of the week leave Sanaa, by: government, every: 1w}
      taiz: {title: The roads of Taiz are opened, by: parties}
  wider:
    title: The wider truce
    terms: {ships: 54, flights: 6, salaries: civil}
    lasts: 6mo
script:
  - {at: 13h, propose: truce, by: envoy}
  - {at: 13h, consent: truce, by: parties}
  - {at: 2022-05-16, do: airport, by: government}
  - {at: 2022-05-23, do: airport, by: government}
  - {at: 2022-05-30, do: airport, by: government}
  - {at: 2022-06-02T12:00:00, extend: truce, by: parties}
  - {at: 2022-06-06, do: airport, by: government}
  - {at: 2022-06-13, do: airport, by: government}
  - {at: 2022-06-20, do: airport, by: government}
  - {at: 2022-06-27, do: airport, by: government}
  - {at: 2022-07-04, do: airport, by: government}
  - {at: 2022-07-11, do: airport, by: government}
  - {at: 2022-07-18, do: airport, by: government}
  - {at: 2022-07-25, do: airport, by: government}
  - {at: 2022-08-01, do: airport, by: government}
  - {at: 2022-08-02T12:00:00, extend: truce, by: parties}
  - {at: 2022-08-08, do: airport, by: government}
  - {at: 2022-08-15, do: airport, by: government}
  - {at: 2022-08-22, do: airport, by: government}
  - {at: 2022-08-29, do: airport, by: government}
  - {at: 2022-09-05, do: airport, by: government}
  - {at: 2022-09-12, do: airport, by: government}
  - {at: 2022-09-19, do: airport, by: government}
  - {at: 2022-09-26, do: airport, by: government}
  - {at: 2022-10-01, propose: wider, by: envoy}
  - {at: 2022-10-01T15:00:00, consent: wider, by: government}
expect:
  - {step: airport, is: due, at: 2022-05-15}
  - {step: airport, is: done, at: 2022-05-17}
  - {violated: truce, times: 6, at: 2022-05-15} # six weeks without a flight
  - {violated: truce, times: 7, not: true}      # the last week is cut short
  - {step: taiz, is: due}
  - {plan: truce, agreement: in-force, at: 2022-10-02T18:59:00}
  - {plan: truce, agreement: expired, at: 2022-10-02T19:00:00}
  - {plan: wider, blocked_by: ansar-allah}
  - {plan: truce, agreement: expired}
  - {plan: wider, outcome: lapsed}
