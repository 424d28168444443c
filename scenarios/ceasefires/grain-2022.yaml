format: 2
scenario: grain-2022
title: "Black Sea 2022: a 120-day grain deal that renews automatically"
about: |
  Grain may leave three Ukrainian ports for 120 days, and the deal renews automatically unless a party objects. Moscow suspends
  its participation on 29 October 2022, and then returns. In March 2023 it accepts 60 days while Kyiv insists on 120, so the
  shorter period applies. Another 60 days are agreed in May, and none in July.

  Hypothetical: the times of day, the dates of Moscow's return and Kyiv's reply, a single plan for all three, and Ankara's silence in
  March (it was reported to favour 120 days, which gives the same result). End dates can differ from the real ones by a day.
sources:
  - The Sydney Morning Herald, 29 October 2022 (the suspension)
  - Vestnik Kavkaza, 17 November 2022 (renewed for 120 days, since nobody objected)
  - The Kyiv Independent, 18 March 2023 (signed on 22 July 2022; three ports; 60 days against 120)
  - CGTN, 17 May 2023 (60 more days)
  - Raw Story, 17 July 2023 (Moscow does not extend it)
zone: "+03:00"
start: 2022-07-22
horizon: 2023-08-31
capitals:
  kyiv: {role: belligerent}
  moscow: {role: belligerent}
  ankara: {role: guarantor}
  un: {name: United Nations, role: mediator}
groups: {parties: [kyiv, moscow, ankara]}
procedures:
  signing: {stages: [{members: parties, rule: unanimous}]}
plans:
  initiative:
    title: The grain initiative
    lasts: 120d
    extended_by: {members: parties, rule: consensus, silence: consent}
script:
  - {at: 16h, propose: initiative, by: un}
  - {at: 17h, consent: initiative, by: parties}
  - {at: 2022-10-29, leave: moscow}
  - {at: 2022-11-02, return: moscow}
  - {at: 2023-03-13, extend: initiative, for: 60d, by: moscow}
  - {at: 2023-03-14, extend: initiative, for: 120d, by: kyiv}
  - {at: 2023-05-17, extend: initiative, for: 60d, by: parties}
  - {at: 2023-07-17T12:00:00, object: initiative, by: moscow}
expect:
  - {plan: initiative, agreement: in-force, at: 2022-12-01}
  - {plan: initiative, agreement: in-force, at: 2023-04-01}
  - {plan: initiative, agreement: in-force, at: 2023-07-17}
  - {plan: initiative, agreement: expired, at: 2023-07-18}
  - {plan: initiative, agreement: expired}
