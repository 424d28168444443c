format: 2
scenario: lancaster-house
title: "Ukraine 2025: three parts that only stand together"
about: |
  Does a plan in three parts get from its drafters to Moscow, if Washington gives no backstop? The parts and the order
  of the talks are reported. The answers, the amendments and their days are invented.

  Before the summit at Lancaster House on 2 March 2025, London, Paris and Kyiv agreed to draft a ceasefire plan
  together; one or two others could join them. The plan would go to Washington next, and to Moscow only after that.
  London named three parts, all of which had to be in place: a strong Ukraine, a European element and a US backstop.

  At the time of the reports, Washington had not promised a backstop: it saw security as Europe's task. So the plan
  ends here without an answer, before Moscow is asked. In this scenario Washington removes the third part. This is
  invented. It shows that the drafters do not go on with only two parts.

  Watch in which stage the plan is. Nobody's silence counts as a refusal: the plan lapses.
sources:
  - News agency and newspaper reports on the preparation of the London summit, 2 March 2025 (who drafts, in which order)
  - Newspaper report from the summit, 2 March 2025 (three parts; 18 countries; 2.5 % of GDP by 2027; a loan of £2.26bn)
  - Newspaper report after the summit, 3 March 2025 (export guarantees of £1.6bn for more than 5,000 missiles; no US
    guarantee so far)
start: 2025-03-02T14:00:00Z
horizon: 30d
capitals: # eighteen countries sat at the summit; here are those that the plan asks, and two that watch
  london:
    role: mediator
    policy: &three-parts # it consents only if all three parts are in the text
      replies_in: 6h..18h
      needs: [{ukraine.strong: true}, {european.element: true}, {us.backstop: true}]
  paris:      {role: mediator, policy: *three-parts}
  kyiv:       {role: belligerent, policy: *three-parts}
  rome:       {role: mediator, policy: {replies_in: 12h..1d}} # one of the others that could join the drafting
  washington: {role: guarantor} # no policy: the reports do not say how it answers
  moscow:     {role: belligerent}
  ankara:     {role: observer}
  brussels:   {role: observer} # seat of the EU and of NATO

terms:
  ukraine.strong:    {flag: true, title: A Ukraine in a position of strength}
  european.element:  {flag: true, title: A European element of the security guarantees}
  us.backstop:       {flag: true, title: A US backstop}
  missiles:          {quantity: 0..5000, unit: air-defence missiles, title: Air defence for Ukraine}
  export-guarantees: {quantity: 0..1600, unit: million pounds, title: Export guarantees}
  loan:              {quantity: 0..2260, unit: million pounds, title: A loan to Ukraine}
  defence-spending:  {quantity: 0..5, step: 0.1, unit: "% of GDP by 2027", title: Defence spending}

procedures:
  blueprint:
    stages: # in this order: each stage is asked after the one before it has agreed
      # Rome can answer, but its consent is not needed.
      - {name: drafting, members: [london, paris, kyiv, rome], rule: {consent_of: [london, paris, kyiv]}, window: 7d}
      - {name: washington, members: washington, rule: {consent_of: washington}, window: 14d}
      - {name: parties, members: [kyiv, moscow], rule: {consent_of: [kyiv, moscow]}, window: 30d}

plans:
  blueprint:
    title: The Lancaster House blueprint
    procedure: blueprint
    terms: {ukraine.strong: true, european.element: true, us.backstop: true}

script:
  # What London gives by itself needs nobody's consent: these are pledges, not terms of the plan.
  - {at: 0h, pledge: missiles, value: 5000, by: london, saying: More than five thousand}
  - {at: 0h, pledge: export-guarantees, value: 1600, by: london}
  - {at: 0h, pledge: loan, value: 2260, by: london}
  - {at: 0h, pledge: defence-spending, value: 2.5, by: london}
  # London also pledges the European element, but only together with the backstop: it thinks that one does not deter
  # without the other. As long as Washington has not pledged, this pledge does not count.
  - {at: 1h, pledge: european.element, by: london, if: {pledged: us.backstop, by: washington}}
  # The plan itself. London's proposal is its consent; the other drafters answer by their policies.
  - {at: 4h, propose: blueprint, by: london}
  # Hypothesis: Washington answers with two of the three parts. After an amendment, the drafters are asked again.
  - {at: 7d, amend: blueprint, by: washington, drop: us.backstop, saying: Security there is for Europe to provide}
  # The drafters do not veto the text. But they do not consent, because something that they need is missing.
  - {at: 9d, amend: blueprint, by: london, set: {us.backstop: true}, saying: The three parts stand together}
  # Version 3 goes to Washington. It gets no answer until the window of the stage ends.

expect:
  - {plan: blueprint, version: 1, stage: washington, at: 3d}
  - {plan: blueprint, version: 2, stage: drafting, blocked_by: [london, paris, kyiv], at: 8d}
  - {plan: blueprint, version: 3, stage: washington, outcome: open, at: 12d}
  - {plan: blueprint, outcome: lapsed, version: 3, stage: washington, blocked_by: washington, within: 25d}
  - {plan: blueprint, blocked_by: moscow, not: true} # it was never asked
  - {pledged: missiles, by: london}
  - {pledged: export-guarantees, by: london}
  - {pledged: loan, by: london}
  - {pledged: defence-spending, by: london}
  - {pledged: european.element, by: london, not: true}
  - {recorded: say, by: [london, paris, kyiv], within: 8d} # each says which part is missing
