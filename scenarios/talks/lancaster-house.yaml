format: 2
scenario: lancaster-house
title: "Ukraine 2025: a plan that needs all three of its parts"
about: |
  Does a three-part plan get from its drafters to Moscow if Washington offers no backstop? Reported: the parts and the
  order of the talks. Invented: the votes, the amendments and their dates.

  Before the summit at Lancaster House on 2 March 2025, London, Paris and Kyiv agreed to draft a ceasefire plan
  together; one or two others could join them. The plan would go to Washington next, and to Moscow only after that.
  London named three parts, all of which had to be in place: a strong Ukraine, a European element and a US backstop.

  At the time of the reports, Washington had not promised a backstop: it saw security as Europe's task. So here the plan
  ends without a vote from Washington, and never reaches Moscow. Washington's removal of the third part is
  invented. It shows that the drafters will not proceed with only two parts.

  Watch which stage the plan is in. Silence does not count as a refusal, so the plan lapses.
sources:
  - News agency and newspaper reports on the preparation of the London summit, 2 March 2025 (who drafts, in which order)
  - Newspaper report from the summit, 2 March 2025 (three parts; 18 countries; 2.5 % of GDP by 2027; a loan of £2.26bn)
  - Newspaper report after the summit, 3 March 2025 (export guarantees of £1.6bn for more than 5,000 missiles; no US
    guarantee so far)
start: 2025-03-02T14:00:00Z
horizon: 30d
capitals: # eighteen countries attended the summit; these are the ones that vote on the plan, and two observers
  london:
    role: mediator
    policy: &three-parts # consents only if the plan has all three parts
      replies_in: 6h..18h
      needs: [{ukraine.strong: true}, {european.element: true}, {us.backstop: true}]
  paris:      {role: mediator, policy: *three-parts}
  kyiv:       {role: belligerent, policy: *three-parts}
  rome:       {role: mediator, policy: {replies_in: 12h..1d}} # one of the others that could join the drafting
  washington: {role: guarantor} # no policy: the reports do not say how it would vote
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
    stages: # each stage votes after the previous one has agreed
      # Rome can vote, but its consent is not required.
      - {name: drafting, members: [london, paris, kyiv, rome], rule: {consent_of: [london, paris, kyiv]}, window: 7d}
      - {name: washington, members: washington, rule: {consent_of: washington}, window: 14d}
      - {name: parties, members: [kyiv, moscow], rule: {consent_of: [kyiv, moscow]}, window: 30d}

plans:
  blueprint:
    title: The Lancaster House blueprint
    procedure: blueprint
    terms: {ukraine.strong: true, european.element: true, us.backstop: true}

script:
  # London's own contributions need nobody's consent, so they are pledges rather than terms of the plan.
  - {at: 0h, pledge: missiles, value: 5000, by: london, saying: More than five thousand}
  - {at: 0h, pledge: export-guarantees, value: 1600, by: london}
  - {at: 0h, pledge: loan, value: 2260, by: london}
  - {at: 0h, pledge: defence-spending, value: 2.5, by: london}
  # London also pledges the European element, but only together with the backstop: it thinks that one does not deter
  # without the other. This pledge does not count until Washington has pledged.
  - {at: 1h, pledge: european.element, by: london, if: {pledged: us.backstop, by: washington}}
  # The plan itself. London's proposal counts as its consent, and the other drafters vote automatically.
  - {at: 4h, propose: blueprint, by: london}
  # Hypothetical: Washington keeps only two of the three parts. After an amendment, the drafters vote again.
  - {at: 7d, amend: blueprint, by: washington, drop: us.backstop, saying: Security there is for Europe to provide}
  # The drafters do not veto this version. They hold back their consent, because a part that they need is missing.
  - {at: 9d, amend: blueprint, by: london, set: {us.backstop: true}, saying: The three parts stand together}
  # Version 3 goes to Washington, which does not vote before the deadline.

expect:
  - {plan: blueprint, version: 1, stage: washington, at: 3d}
  - {plan: blueprint, version: 2, stage: drafting, blocked_by: [london, paris, kyiv], at: 8d}
  - {plan: blueprint, version: 3, stage: washington, outcome: open, at: 12d}
  - {plan: blueprint, outcome: lapsed, version: 3, stage: washington, blocked_by: washington, within: 25d}
  - {plan: blueprint, blocked_by: moscow, not: true} # the plan never reached Moscow
  - {pledged: missiles, by: london}
  - {pledged: export-guarantees, by: london}
  - {pledged: loan, by: london}
  - {pledged: defence-spending, by: london}
  - {pledged: european.element, by: london, not: true}
  - {recorded: say, by: [london, paris, kyiv], within: 8d} # each says which part is missing
