# want: Union consented to “The offer” with “Raise: 4.5 %”, although the assumed need is “Raise: at least 5 %”.
# want: | The offer | Raise: 4 % or less · one change |
# want: !Union would refuse
# want: !No deal
scenario: s
capitals:
  union: {policy: {needs: [{raise: ">= 5"}]}}
  employers: {policy: {red_lines: [{raise: "> 4"}]}}
terms: {raise: {quantity: 0..10, step: 0.5, unit: "%", title: Raise}}
procedures: {talks: {stages: [{rule: unanimous, window: 20d}]}}
plans: {offer: {title: The offer, terms: {raise: 3}}}
script:
  - {at: 0h, propose: offer, by: employers}
  - {at: 9d, amend: offer, by: union, set: {raise: 4.5}}
