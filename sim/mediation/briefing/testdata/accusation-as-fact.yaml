scenario: accusation-as-fact
capitals: {north: , south: }
procedures: {signing: {stages: [{rule: unanimous}]}}
plans: {truce: {title: The truce, collapses_after: 2}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 0h, consent: truce, by: south}
  - {at: 1d, report: shots, of: truce, against: south, by: north}
  - {at: 1d, object: shots, by: south}
  - {at: 2d, report: mines, of: truce, against: south, by: north}
