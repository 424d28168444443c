scenario: calendar
zone: "+02:00"
capitals: {kyiv: , moscow: , london: }
groups: {both: [kyiv, moscow]}
terms: {days: {duration: [60d, 3mo]}}
procedures: {signing: {stages: [{members: both, rule: unanimous}]}}
plans:
  truce:
    terms: {days: 60d}
    lasts: 6mo
    steps:
      guns: {title: Heavy guns are pulled back, by: both, within: days, verified_by: london}
      flights: {by: moscow, every: 1w}
