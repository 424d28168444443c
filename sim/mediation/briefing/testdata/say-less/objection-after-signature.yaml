# want: an objection stands
# want: objected, which did not count
# want: !accepts
scenario: s
horizon: 60d
capitals: {east: , west: , assembly: }
terms: {border: {flag: true, title: The border opens}}
procedures:
  treaty:
    stages:
      - {name: signature, members: [east, west], rule: unanimous}
      - {name: ratification, members: assembly, rule: unanimous, window: 30d}
plans: {protocol: {title: The protocol, terms: {border: true}}}
script:
  - {at: 0h, propose: protocol, by: east}
  - {at: 1h, consent: protocol, by: west}
  - {at: 9d, object: protocol, by: west}
