scenario: titles
title: Values with titles, and an objection that cites terms
capitals:
  north: {policy: {needs: [{watch: [un, isle]}]}}
  south: {policy: {red_lines: [{watch: isle, boats: 2}]}}
  isle:
terms:
  watch: {choice: {none: Nobody, un: The UN, isle: Isle and friends}, title: Who watches}
  boats: {choice: [0, 2]}
procedures: {signing: {stages: [{rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watch: none, boats: 2}}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 1d, object: truce, by: south, citing: [boats, watch], saying: Not like this}
  - {at: 2d, amend: truce, by: isle, set: {watch: isle}}
  - {at: 3d, consent: truce, by: north, if: {watch: un}}
