format: 2
scenario: union
title: Nine members and a treaty
about: |
  There are six votes. The right outcomes are under expect. The members and the votes are invented.
start: 2025-10-06T09:00:00Z
horizon: 8d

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

procedure: {name: council, rule: council, decides: at-close, window: 12h}

plans:
  first:  {title: The first act}
  second: {title: The second act}
  third:  {title: The third act}
  fourth: {title: The fourth act}
  fifth:  {title: The fifth act}
  sixth:  {title: The sixth act}

script:
  # First: six members with 39 % consent, three with 61 % object.
  - {at: 0h, propose: first, by: iris}
  - {at: 1h, consent: first, by: [dogwood, elm, fern, gorse, heath]}
  - {at: 1h, object: first, by: [amber, birch, cedar]}
  # Second: five members with 85 %.
  - {at: 1d, propose: second, by: amber}
  - {at: 1d1h, consent: second, by: [birch, cedar, dogwood, elm]}
  - {at: 1d1h, object: second, by: [fern, gorse, heath, iris]}
  # Third: four members with 74 %.
  - {at: 2d, propose: third, by: amber}
  - {at: 2d1h, consent: third, by: [birch, cedar, dogwood]}
  - {at: 2d1h, object: third, by: [elm, fern, gorse, heath, iris]}
  # Fourth: seven members with 55 %. The two largest object.
  - {at: 3d, propose: fourth, by: cedar}
  - {at: 3d1h, consent: fourth, by: [dogwood, elm, fern, gorse, heath, iris]}
  - {at: 3d1h, object: fourth, by: [amber, birch]}
  # Fifth: six members with 54 %. Amber, Birch and a third member object.
  - {at: 4d, propose: fifth, by: cedar}
  - {at: 4d1h, consent: fifth, by: [dogwood, elm, fern, gorse, heath]}
  - {at: 4d1h, object: fifth, by: [amber, birch, iris]}
  # Sixth: five members with 80 %.
  - {at: 5d, propose: sixth, by: amber}
  - {at: 5d1h, consent: sixth, by: [birch, cedar, elm, fern]}
  - {at: 5d1h, object: sixth, by: [dogwood, gorse, heath, iris]}

expect:
  - {plan: first, outcome: rejected}
  - {plan: second, outcome: adopted}
  - {plan: third, outcome: rejected}
  - {plan: fourth, outcome: adopted}
  - {plan: fifth, outcome: rejected}
  - {plan: sixth, outcome: adopted}
