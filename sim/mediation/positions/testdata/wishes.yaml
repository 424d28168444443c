capitals: [north, south]
terms: {aid: {title: Aid, flag: true}}
plans:
  paper-of-north: {title: Position of North, working: true, terms: {aid: true}}
  paper-of-south: {title: Position of South, working: true, terms: {aid: false}}
script:
  - {at: 0h, propose: paper-of-north, by: north}
  - {at: 0h, propose: paper-of-south, by: south}
