# Imported by parley import from Genius XML: picnic.xml, picnic_a.xml, picnic_b.xml.
#
# Lost or changed:
#   - picnic_a.xml: the discount factor 0.9 is ignored: in a scenario, utilities do not decrease over time
#
# Renamed:
#   - issue "Where to go" is now where-to-go
#   - value of where-to-go ">= 3 hills" is now (>= 3 hills)
#   - issue "Food" is now food
#
# The capitals only vote on the first offer, and make none of their own. To let them bargain, import with --bargain.

format: 2
scenario: picnic
title: "picnic"
about: >-
  Points are the utilities times 3. picnic_a proposes the deal that it likes best.
  The others answer by their score sheets. At first they accept only a deal with their highest score.
  Then they accept less and less, but never less than their walk_away.
sources:
  - "Genius XML: picnic.xml, picnic_a.xml, picnic_b.xml"

capitals:
  picnic_a:
    name: "picnic_a"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      where-to-go: {lake: 1.8, forest: 0.45, "(>= 3 hills)": 0}
      food: {"bread & cheese": 1.2, cake: 0.4}
    walk_away: 0.9
  picnic_b:
    name: "picnic_b"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      where-to-go: {lake: 0.75, forest: 1.5, "(>= 3 hills)": 1.5}
      food: {"bread & cheese": 0, cake: 1.5}
    walk_away: 0.75

terms:
  where-to-go: {choice: [lake, forest, "(>= 3 hills)"], title: "Where to go"}
  food: {choice: ["bread & cheese", cake], title: "Food"}

procedures:
  agreement:
    stages:
      - {name: agreement, members: [picnic_a, picnic_b], rule: {unanimous: true}, window: 30d}

plans:
  deal:
    title: The opening offer
    procedure: agreement
    terms:
      where-to-go: lake
      food: "bread & cheese"

script:
  - {at: 0h, propose: deal, by: picnic_a}
