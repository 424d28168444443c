scenario: not-needed-and-blamed
capitals: {london: , rome: , washington: }
procedures:
  talks:
    stages:
      - {name: drafting, members: [london, rome], rule: {consent_of: london}}
      - {name: approval, members: washington, rule: unanimous, window: 5d}
plans: {truce: {title: The truce}}
script:
  - {at: 0h, propose: truce, by: london}
