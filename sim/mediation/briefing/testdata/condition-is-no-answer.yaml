scenario: condition-is-no-answer
capitals: {north: , south: , isle: }
procedures: {signing: {stages: [{rule: unanimous, window: 5d}]}}
plans: {truce: {title: The truce}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1h, consent: truce, by: isle, if: {consented: south}}
