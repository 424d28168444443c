# want: # Neither plan is in force.
scenario: s
capitals: {aldria: , borun: }
terms: {line: {choice: [ridge, river], title: Line}}
procedures: {talks: {stages: [{rule: unanimous, window: 5d}]}}
plans:
  one: {title: First paper, terms: {line: ridge}}
  two: {title: Second paper, terms: {line: river}}
script:
  - {at: 0h, propose: one, by: aldria}
  - {at: 0h, propose: two, by: borun}
  - {at: 1d, object: one, by: borun}
  - {at: 1d, object: two, by: aldria}
