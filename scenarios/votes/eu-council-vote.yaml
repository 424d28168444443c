format: 2
scenario: eu-council-vote
title: "EU Council, invented votes: twenty-seven members and two majorities"
about: |
  When does an act have a qualified majority in the Council of the European Union? The rule is real. The topics and
  the votes are invented.

  This scenario applies the Council's qualified majority rule to a made-up topic: bicycle bells. At least 55% of
  the members, or fifteen of twenty-seven, must consent, and they must represent 65% of the population. A blocking
  minority needs at least four members: if all but three consent, the act is adopted regardless of population. The votes
  are invented and say nothing about how these capitals vote. Only the count is modelled: here an act binds those who
  consented, whereas a real one also binds those who were outvoted.

  Watch which of the two majorities is missed, and how the blocking minority rule changes the result. The last vote
  requires unanimity, which an abstention does not prevent.
sources:
  - Treaty on European Union, article 16(4), and Treaty on the Functioning of the EU, article 238 (the majorities)
  - The Council's population figures for votes in 2025, as of 1 January 2024; a news agency's report, 12 December 2024
    (a Union of 451,028,881 people, of whom 65 % are 293,168,773; shares in per cent, rounded)
start: 2025-10-06T09:00:00Z
horizon: 6d
capitals: # population is each member's share in percent. The published figures are rounded, and add up to 100.01
  berlin:     {weights: {population: 18.49}}
  paris:      {weights: {population: 15.17}}
  rome:       {weights: {population: 13.23}}
  madrid:     {weights: {population: 10.78}}
  warsaw:     {weights: {population: 8.33}}
  bucharest:  {weights: {population: 4.23}}
  the-hague:  {name: The Hague, weights: {population: 4.01}}
  brussels:   {weights: {population: 2.62}}
  prague:     {weights: {population: 2.42}}
  lisbon:     {weights: {population: 2.36}}
  stockholm:  {weights: {population: 2.34}}
  athens:     {weights: {population: 2.31}}
  budapest:   {weights: {population: 2.13}}
  vienna:     {weights: {population: 2.02}}
  sofia:      {weights: {population: 1.43}}
  copenhagen: {weights: {population: 1.32}}
  helsinki:   {weights: {population: 1.25}}
  bratislava: {weights: {population: 1.21}}
  dublin:     {weights: {population: 1.19}}
  zagreb:     {weights: {population: 0.86}}
  vilnius:    {weights: {population: 0.64}}
  ljubljana:  {weights: {population: 0.47}}
  riga:       {weights: {population: 0.42}}
  tallinn:    {weights: {population: 0.30}}
  nicosia:    {weights: {population: 0.21}}
  luxembourg: {weights: {population: 0.15}}
  valletta:   {weights: {population: 0.12}}

groups:
  large: [berlin, paris, rome]
  middle: [madrid, warsaw, bucharest, the-hague, brussels, prague, lisbon]
  small: [stockholm, athens, budapest, vienna, sofia, copenhagen, helsinki, bratislava, dublin]
  smallest: [zagreb, vilnius, ljubljana, riga, tallinn, nicosia, luxembourg, valletta]

terms:
  bell.tone:   {choice: [low, high], title: The tone of bicycle bells}
  bell.volume: {quantity: 60..90, unit: decibels, title: The volume of bicycle bells}
  bell.weight: {quantity: 20..200, unit: grams, title: The weight of bicycle bells}
  bell.lever:  {quantity: 1..10, unit: centimetres, title: The length of the lever}
  bell.colour: {choice: [silver, any], title: The colour of bicycle bells}

procedures:
  qualified:
    stages:
      - name: council
        rule:
          any:
            - all: [{share: 55%, of: members}, {share: 65%, of: population}]
            - all_but: 3 # a blocking minority needs four members
        decides: at-close
        window: 2d
  unanimous:
    stages: [{name: council, rule: consensus, decides: at-close, window: 2d}] # an abstention does not prevent unanimity

plans:
  tone:   {title: One tone for all bells, procedure: qualified, terms: {bell.tone: high}}
  volume: {title: A limit to their volume, procedure: qualified, terms: {bell.volume: 75}}
  weight: {title: A limit to their weight, procedure: qualified, terms: {bell.weight: 80}}
  lever:  {title: A limit to the lever, procedure: qualified, terms: {bell.lever: 4}}
  colour: {title: One colour for all bells, procedure: unanimous, terms: {bell.colour: silver}}

script:
  # First vote: fifteen members consent, which is just enough. They have 72% of the population, so the act is adopted.
  - {at: 0h, propose: tone, by: berlin}
  - {at: 1h, consent: tone, by: [paris, rome, madrid, warsaw, zagreb, vilnius, ljubljana, riga, tallinn, nicosia]}
  - {at: 1h, consent: tone, by: [luxembourg, valletta, dublin, bratislava]}
  - {at: 1h, object: tone, by: [bucharest, the-hague, brussels, prague, lisbon, stockholm, athens, budapest, vienna]}
  - {at: 1h, object: tone, by: [sofia, copenhagen, helsinki]}
  # Second vote: twenty-three members consent, but they have only 42% of the population. The other four block the act.
  - {at: 1d, propose: volume, by: warsaw}
  - {at: 1d1h, consent: volume, by: [bucharest, the-hague, brussels, prague, lisbon, small, smallest]}
  - {at: 1d1h, object: volume, by: [large, madrid]}
  # Third vote: Madrid now consents. The three opponents still have 47% of the population, above the 35% needed to
  # block. But there are only three of them, so population no longer matters.
  - {at: 2d, propose: weight, by: warsaw}
  - {at: 2d1h, consent: weight, by: [madrid, bucharest, the-hague, brussels, prague, lisbon, small, smallest]}
  - {at: 2d1h, object: weight, by: large}
  # Fourth vote: ten members with 82% of the population consent. The presidency closes the vote before anyone else has
  # voted. Fifteen were needed. The act lapses, since nobody opposed it.
  - {at: 3d, propose: lever, by: warsaw}
  - {at: 3d1h, consent: lever, by: [large, middle]}
  - {at: 3d2h, call: lever, by: warsaw}
  # Fifth vote, by unanimity: twenty-six consent and Valletta abstains. Nobody objects, so the act is adopted.
  - {at: 4d, propose: colour, by: rome}
  - {at: 4d1h, consent: colour, by: [berlin, paris, middle, small, zagreb, vilnius, ljubljana, riga, tallinn]}
  - {at: 4d1h, consent: colour, by: [nicosia, luxembourg]}
  - {at: 4d1h, abstain: colour, by: valletta}

expect:
  - {plan: tone, outcome: adopted, within: 1h}
  - {plan: volume, outcome: rejected, blocked_by: [berlin, paris, rome, madrid], within: 1d1h}
  - {plan: weight, outcome: adopted, within: 2d1h}
  - {plan: lever, outcome: lapsed, within: 3d2h}
  - {plan: colour, outcome: adopted, within: 4d1h}
