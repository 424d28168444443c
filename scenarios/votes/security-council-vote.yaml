format: 2
scenario: security-council-vote
title: "Security Council, invented votes: fifteen members, five with a veto"
about: |
  When does a resolution pass in the United Nations Security Council? The rule is real. The topics and the votes are
  invented.

  This scenario applies the Security Council's voting rule to a made-up topic: a survey of an uninhabited, uncharted
  reef. Nine of fifteen must consent, and none of the five permanent members may object; on procedural matters, any nine
  are enough. The votes are invented and say nothing about how these capitals vote. Only the count is modelled: here a
  resolution binds those who consented, whereas a real decision binds all members.

  Watch four results that are easily confused: adopted, although a permanent member abstains; vetoed, where only one
  permanent member is against the plan; rejected, where too few consent, with or without vetoes; and adopted, although
  a permanent member objects, because this vote has no veto.
sources:
  - Charter of the United Nations, article 27 (nine votes; the concurring votes of the permanent members)
  - The Council's practice since 1946, confirmed by the International Court of Justice in 1971 (abstaining is no veto)
  - Membership of the Council in 2025, as published by the United Nations
start: 2025-06-02T10:00:00Z
horizon: 5d
capitals:
  beijing:
  london:
  moscow:
  paris:
  washington:
  algiers:
  athens:
  copenhagen:
  freetown:
  georgetown:
  islamabad:
  ljubljana:
  mogadishu:
  panama-city:
  seoul:

groups:
  permanent: [beijing, london, moscow, paris, washington]
  elected: [algiers, athens, copenhagen, freetown, georgetown, islamabad, ljubljana, mogadishu, panama-city, seoul]

terms:
  survey: {choice: [surface, seabed], title: What is surveyed}
  fleet:  {quantity: 1..6, unit: ships, title: The fleet for the survey}
  fee:    {quantity: 0..100, unit: dollars a day, title: A fee for passing the reef}
  agenda: {choice: [tuesday, thursday], title: The day on which the reef is discussed}

procedures: # at-close: the votes are counted only after all fifteen have voted
  substance:
    stages: [{name: vote, rule: {yes: 9, no_objection_from: permanent}, decides: at-close, window: 2d}]
  procedure:
    stages: [{name: vote, rule: {yes: 9}, decides: at-close, window: 2d}]

plans:
  surface: {title: A survey of the surface, procedure: substance, terms: {survey: surface, fleet: 1}}
  seabed:  {title: A survey of the seabed, procedure: substance, terms: {survey: seabed, fleet: 6}}
  toll:    {title: A fee for passing the reef, procedure: substance, terms: {fee: 100}}
  agenda:  {title: The day of the debate, procedure: procedure, terms: {agenda: thursday}}

script:
  # First vote: nine consent and six abstain, including a permanent member. An abstention is not a veto, so the plan is adopted.
  - {at: 0h, propose: surface, by: seoul}
  - {at: 1h, consent: surface, by: [london, moscow, paris, washington, algiers, athens, freetown, panama-city]}
  - {at: 1h, abstain: surface, by: [beijing, copenhagen, georgetown, islamabad, ljubljana, mogadishu]}
  # Second vote: fourteen consent, and one permanent member objects. Its objection counts as a veto.
  - {at: 1d, propose: seabed, by: athens}
  - {at: 1d1h, consent: seabed, by: [beijing, london, moscow, washington, algiers, copenhagen, freetown, georgetown]}
  - {at: 1d1h, consent: seabed, by: [islamabad, ljubljana, mogadishu, panama-city, seoul]}
  - {at: 1d1h, veto: seabed, by: paris, citing: fleet}
  # Third vote: five consent, four object, and six abstain. Three of the four are permanent members. Even without their
  # vetoes, the plan would be four votes short, so it is rejected rather than vetoed.
  - {at: 2d, propose: toll, by: georgetown}
  - {at: 2d1h, consent: toll, by: [freetown, islamabad, mogadishu, panama-city]}
  - {at: 2d1h, object: toll, by: [beijing, london, washington, seoul]}
  - {at: 2d1h, abstain: toll, by: [moscow, paris, algiers, athens, copenhagen, ljubljana]}
  # Fourth vote, on procedure: here no member has a veto. Beijing's veto is refused, and its objection is one vote of
  # fifteen.
  - {at: 3d, propose: agenda, by: ljubljana}
  - {at: 3d1h, veto: agenda, by: beijing}
  - {at: 3d1h, object: agenda, by: [beijing, moscow]}
  - {at: 3d1h, consent: agenda, by: [london, paris, washington, algiers, athens, copenhagen, freetown, seoul]}
  - {at: 3d1h, consent: agenda, by: georgetown}
  # Three have not voted when the presidency closes the vote. Ten have consented, and nine are enough.
  - {at: 3d2h, call: agenda, by: ljubljana}

expect:
  - {plan: surface, outcome: adopted, within: 1h}
  - {plan: seabed, outcome: vetoed, blocked_by: paris, within: 1d1h}
  - {plan: toll, outcome: rejected, within: 2d1h}
  - {refused: veto, by: beijing, plan: agenda}
  - {plan: agenda, outcome: open, at: 3d1h} # it has enough consents, but the vote has not closed
  - {plan: agenda, outcome: adopted, within: 3d2h}
