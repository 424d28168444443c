format: 2
scenario: union
title: Nine members and a treaty
about: |
  Six votes test the council's rule. The members and the votes are invented.
start: 2025-10-06T09:00:00Z
horizon: 8d # how long the run lasts

capitals: # population: the member's share in per cent
  amber:   {weights: {population: 24}}
  birch:   {weights: {population: 21}}
  cedar:   {weights: {population: 16}}
  dogwood: {weights: {population: 13}}
  elm:     {weights: {population: 11}}
  fern:    {weights: {population: 8}}
  gorse:   {weights: {population: 4}}
  heath:   {weights: {population: 2}}
  iris:    {weights: {population: 1}}

rules:
  council: {yes: 5}

# Who decides on a plan, by which rule, and how long they have (the window).
procedure: {name: council, rule: council, decides: at-close, window: 12h}

plans:
  first:  {title: The first act}
  second: {title: The second act}
  third:  {title: The third act}
  fourth: {title: The fourth act}
  fifth:  {title: The fifth act}
  sixth:  {title: The sixth act}

# The six votes. Proposing an act counts as consenting to it. The percentages are shares of the population.
script:
  # First: six members with 39 % consent, three with 61 % object.
  - {at: day 1 09:00, propose: first, by: iris}
  - {at: day 1 10:00, consent: first, by: [dogwood, elm, fern, gorse, heath]}
  - {at: day 1 10:00, object: first, by: [amber, birch, cedar]}
  # Second: five members with 85 %.
  - {at: day 2 09:00, propose: second, by: amber}
  - {at: day 2 10:00, consent: second, by: [birch, cedar, dogwood, elm]}
  - {at: day 2 10:00, object: second, by: [fern, gorse, heath, iris]}
  # Third: four members with 74 %.
  - {at: day 3 09:00, propose: third, by: amber}
  - {at: day 3 10:00, consent: third, by: [birch, cedar, dogwood]}
  - {at: day 3 10:00, object: third, by: [elm, fern, gorse, heath, iris]}
  # Fourth: seven members with 55 %. The two largest object.
  - {at: day 4 09:00, propose: fourth, by: cedar}
  - {at: day 4 10:00, consent: fourth, by: [dogwood, elm, fern, gorse, heath, iris]}
  - {at: day 4 10:00, object: fourth, by: [amber, birch]}
  # Fifth: six members with 54 %. Amber, Birch and a third member object.
  - {at: day 5 09:00, propose: fifth, by: cedar}
  - {at: day 5 10:00, consent: fifth, by: [dogwood, elm, fern, gorse, heath]}
  - {at: day 5 10:00, object: fifth, by: [amber, birch, iris]}
  # Sixth: five members with 80 %.
  - {at: day 6 09:00, propose: sixth, by: amber}
  - {at: day 6 10:00, consent: sixth, by: [birch, cedar, elm, fern]}
  - {at: day 6 10:00, object: sixth, by: [dogwood, gorse, heath, iris]}

# The outcomes under the treaty. The run reports where your rule gives a different one.
expect:
  - {plan: first, outcome: rejected}
  - {plan: second, outcome: adopted}
  - {plan: third, outcome: rejected}
  - {plan: fourth, outcome: adopted}
  - {plan: fifth, outcome: rejected}
  - {plan: sixth, outcome: adopted}
