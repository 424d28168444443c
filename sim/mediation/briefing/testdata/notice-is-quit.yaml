scenario: notice-is-quit
horizon: 30d
capitals: {north: , south: }
procedures: {signing: {stages: [{rule: unanimous}]}}
plans: {treaty: {title: The treaty, notice: 6mo}}
script:
  - {at: 0h, propose: treaty, by: north}
  - {at: 0h, consent: treaty, by: south}
  - {at: 1d, denounce: treaty, by: south}
