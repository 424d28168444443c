format: 2
scenario: washington-august
title: "Ukraine 2025: two meetings, and two weeks to respond"
about: |
  What happens to guarantees that depend on two meetings if Moscow does not respond? Reported: the plans themselves.
  Invented: Moscow's silence, the votes and the conditions that link the plans.

  On 18 August 2025 European leaders and Kyiv met in Washington. Guarantees in the style of NATO's article
  five were to be worked out immediately. Washington began to arrange a meeting between Kyiv and Moscow, and a trilateral
  one after it. Kyiv said that it was ready for both. According to Berlin, Moscow had agreed to meet within two weeks.
  There was talk of more tariffs and sanctions if it did not.

  The reports were written before the two weeks were up. In this scenario Moscow does not respond in time. This is
  hypothetical: it is the case for which the pressure was announced. To run the other case, change Moscow's policy from
  "silence" to "consent". Here the guarantees are agreed on the second day. In fact, work on them had only just begun.

  Watch three plans that wait for each other. Everybody in the room consents to the guarantees. But the guarantees wait
  for the trilateral meeting, which in turn waits for the bilateral one.
sources:
  - News report on the talks in Washington, 18 and 19 August 2025, drawing on an agency, a broadcaster and two papers
    (two meetings, and Kyiv ready for both; two weeks; guarantees; an arms deal of 90 billion dollars proposed by Kyiv; pressure)
start: 2025-08-18T20:00:00Z
horizon: 30d
capitals:
  washington: {role: guarantor}
  kyiv:
    role: belligerent
    policy: {replies_in: 1h..6h, accepts: [{meeting: [bilateral, trilateral]}]} # Kyiv said that it was ready for both meetings
  moscow:
    role: belligerent
    policy: silence # hypothetical: Moscow never votes
  london: {policy: &in-the-room {replies_in: 2h..12h}}
  paris:  {policy: *in-the-room}
  berlin: {policy: *in-the-room}
  brussels: {role: observer} # the seat of NATO: attended, but does not vote

groups:
  europeans: [london, paris, berlin]

terms:
  guarantee: {choice: {none: None, article-five-style: In the style of Article 5}, title: Security guarantees outside the alliance}
  arms:      {quantity: 0..90, unit: billion dollars, title: An arms deal of Kyiv with Washington}
  meeting:   {choice: {bilateral: The two parties, trilateral: The two parties and Washington}, title: Who meets}
  pressure:  {flag: true, title: More tariffs and sanctions}

procedures:
  guarantors:
    stages:
      - {name: guarantors, members: [washington, kyiv, europeans], rule: {unanimous: true}, window: 5d}
  two:
    stages:
      - {name: invitation, members: [kyiv, moscow], rule: {unanimous: true}, window: 2w} # the two weeks
  three:
    stages:
      - {name: invitation, members: [kyiv, moscow, washington], rule: {unanimous: true}, window: 4w}

plans:
  bilateral:
    title: A meeting of Kyiv and Moscow
    procedure: two
    terms: {meeting: bilateral}
  trilateral:
    title: A meeting of all three
    procedure: three
    terms: {meeting: trilateral}
    requires: bilateral
  guarantees:
    title: Guarantees in the style of article five
    procedure: guarantors
    terms: {guarantee: article-five-style, arms: 90}
    requires: trilateral # nothing is final until the trilateral meeting is agreed

script:
  # The first meeting is arranged. Kyiv is ready (its policy says so); Moscow has two weeks.
  - {at: 2h, propose: bilateral, by: washington}
  # The second meeting follows the first: Washington consents to it only if the first is agreed.
  - {at: 3h, propose: trilateral, by: washington}
  - {at: 3h, consent: trilateral, by: washington, if: {plan: bilateral, is: adopted}}
  # The work on the guarantees does not wait for the meetings: it starts on Tuesday. Kyiv adds the arms deal.
  - {at: 16h, propose: guarantees, by: kyiv}
  - {at: 20h, consent: guarantees, by: washington}
  # This was announced in case Moscow did not respond within the two weeks.
  - when: {plan: bilateral, is: lapsed}
    after: 1d
    say: No will to meet was shown within the two weeks
    by: kyiv
  - when: {plan: bilateral, is: lapsed}
    after: 2d
    pledge: pressure
    by: [washington, europeans]
  # A vote after the deadline is too late for this plan. The meeting would have to be proposed again.
  - {at: 16d, consent: bilateral, by: moscow}

expect:
  - {plan: guarantees, outcome: adopted, within: 2d}
  - {plan: guarantees, agreement: awaiting} # adopted, but not in force
  - {plan: bilateral, outcome: open, blocked_by: moscow, at: 13d}
  - {pledged: pressure, at: 13d, not: true} # not before the deadline
  - {plan: bilateral, outcome: lapsed, blocked_by: moscow, within: 14d2h}
  - {plan: bilateral, blocked_by: kyiv, not: true}
  - {pledged: pressure, by: [washington, europeans]}
  - {refused: consent, by: moscow, plan: bilateral}
  - {plan: trilateral, outcome: lapsed, blocked_by: [moscow, washington]}
