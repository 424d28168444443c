format: 2
scenario: minerals-and-backstop
title: "Ukraine 2025: is an economic stake a security guarantee?"
about: |
  Can two deals pass if each waits for the other? Reported: the offer of the minerals deal, and London's doubts.
  Invented: the vetoes, the conditions, the adoption and their dates.

  A deal in late February 2025 would have given Washington a share of the revenues from some of Ukraine's minerals. It
  was halted on the day it was due to be signed. Washington said that US companies and workers in the country
  would deter another attack. London welcomed the deal, but did not see it as a replacement for a military backstop.

  According to the reports, the deal was offered as the guarantee, and London did not accept it as one. Nothing
  was signed or pledged. Hypothetical: Kyiv's and Paris's vetoes, which the reports do not mention; that Kyiv signs only
  if there is a guarantee; and, from day 13, that Washington gives the guarantee only if the deal is signed.

  Watch two consents, each of which waits for the other plan. In the end both plans are adopted at the same moment.
sources:
  - Newspaper report on the London summit, 3 March 2025 (share of revenues; stake as deterrent; not a replacement)
  - Newspaper report before the summit, 2 March 2025 (the deal put on ice after the meeting in Washington)
start: 2025-02-28T16:00:00Z # the Friday when the deal was due to be signed
horizon: 30d
capitals:
  washington: {role: guarantor}
  kyiv:
    role: belligerent
    policy: &supposed-to-follow-london # hypothetical, so the red line is marked as unsure
      replies_in: 6h..18h
      unsure: {red_lines: [{guarantee: economic-stake}]}
  london: {role: mediator, policy: {replies_in: 6h..18h, red_lines: [{guarantee: economic-stake}]}}
  paris:  {role: mediator, policy: *supposed-to-follow-london}

terms:
  minerals:  {flag: true, title: A share of the revenues from minerals}
  guarantee: {choice: {economic-stake: An economic stake, backstop: A backstop}, title: What stands behind the peace, withheld: false}

procedures:
  bilateral:
    stages:
      - {name: signatures, members: [washington, kyiv], rule: {unanimous: true}, window: 30d}
  guarantees:
    on_amendment: stay
    stages:
      - {name: guarantors, members: [washington, london, paris, kyiv], rule: {unanimous: true}, window: 30d}

plans:
  minerals:
    title: The minerals deal
    procedure: bilateral
    terms: {minerals: true}
  security:
    title: The security guarantee
    procedure: guarantees
    terms: {guarantee: backstop}

script:
  # Washington offers the deal, and so consents to it. Kyiv does not refuse it. But Kyiv's consent counts only when the
  # guarantee is adopted.
  - {at: 0h, propose: minerals, by: washington}
  - {at: 3h, consent: minerals, by: kyiv, if: {plan: security, is: adopted}}
  # London proposes the backstop. Kyiv and Paris consent automatically, and Washington does not vote.
  - {at: 2d, propose: security, by: london}
  # Washington replies that the stake is the guarantee. London vetoes and, hypothetically, so do Kyiv and Paris.
  - {at: 4d, amend: security, by: washington, set: {guarantee: economic-stake}}
  # London changes this term back. The vetoes cited the term, so they end. Washington does not vote.
  - {at: 7d, amend: security, by: london, set: {guarantee: backstop}}
  # Hypothetical: Kyiv signs if the guarantee is adopted, and Washington consents to the guarantee if the
  # deal is adopted. Neither has to go first, because both conditions are met at the same moment.
  - {at: 12d, consent: security, by: washington, if: {plan: minerals, is: adopted}}

expect:
  - {plan: minerals, outcome: open, blocked_by: kyiv, at: 1d}
  - {plan: security, version: 1, blocked_by: washington, at: 3d}
  - {plan: security, version: 2, blocked_by: [london, paris, kyiv], at: 6d}
  - {recorded: veto, plan: security, by: [london, paris, kyiv], within: 6d}
  - {plan: security, version: 3, outcome: open, blocked_by: washington, at: 10d}
  - {plan: minerals, outcome: open, blocked_by: kyiv, at: 10d}
  - {plan: minerals, outcome: adopted, within: 12d}
  - {plan: security, outcome: adopted, version: 3, within: 12d}
  - {plan: minerals, outcome: adopted, at: 11d, not: true}
