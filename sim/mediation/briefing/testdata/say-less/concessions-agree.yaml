# want: A deal needs one concession.
scenario: talks
capitals:
  host: {role: mediator}
  north: {policy: {unsure: {needs: [{watch: un}]}}}
  east: {policy: {unsure: {needs: [{watch: un}]}}}
  south: {policy: {needs: [{watch: nobody}]}}
terms: {watch: {choice: [nobody, un]}}
procedures: {vote: {stages: [{members: [north, east, south], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watch: un}}}
script:
  - {at: 0h, propose: truce, by: host}
