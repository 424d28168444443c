# want: only with Return of sanctions: Automatic
# want: !North would refuse |
scenario: s
capitals:
  north: {policy: {red_lines: [{relief: now, return: vote}]}}
  south: {policy: {red_lines: [{relief: later}]}}
terms:
  relief: {title: Relief, choice: {now: At once, later: Later}}
  return: {title: Return of sanctions, choice: {auto: Automatic, vote: By a vote}}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}}
plans:
  a: {title: Northern paper, terms: {relief: later, return: auto}}
  b: {title: Southern paper, terms: {relief: now, return: vote}}
script:
  - {at: 0h, propose: a, by: north}
  - {at: 0h, propose: b, by: south}
