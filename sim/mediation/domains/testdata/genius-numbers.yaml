# Imported by parley import from Genius XML: house.xml, house_buyer.xml, house_seller.xml.
#
# Lost or changed:
#   - house.xml: price: the range 100 to 200 was reduced to 11 evenly spaced values (use --steps to change how many)
#   - garden: the issue has only one value, "yes". In the scenario, the number 0 stands for this value
#
# The capitals only vote on the first offer, and make none of their own. To let them bargain, import with --bargain.

format: 2
scenario: house
title: "house"
about: >-
  Points are the utilities times 3. house_buyer proposes the deal that it likes best.
  The others answer by their score sheets. At first they accept only a deal with their highest score.
  Then they accept less and less, but never less than their walk_away.
sources:
  - "Genius XML: house.xml, house_buyer.xml, house_seller.xml"

capitals:
  house_buyer:
    name: "house_buyer"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      rooms: {2: 0, 3: 0.375, 4: 0.75, 5: 1.125, 6: 1.5}
      price: {100: 1.2, 110: 1.08, 120: 0.96, 130: 0.84, 140: 0.72, 150: 0.6, 160: 0.48, 170: 0.36, 180: 0.24, 190: 0.12, 200: 0}
      garden: {0: 0.3}
  house_seller:
    name: "house_seller"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      rooms: {2: 0.9, 3: 0.675, 4: 0.45, 5: 0.225, 6: 0}
      price: {100: 0, 110: 0.3, 120: 0.6, 130: 0.9, 140: 1.2, 150: 1.5, 160: 1.8, 170: 2.1, 180: 1.4, 190: 0.7, 200: 0}
      garden: {0: 0}
    walk_away: 0.6

terms:
  rooms: {quantity: 2..6, step: 1, title: "rooms"}
  price: {quantity: 100..200, step: 10, title: "price"}
  garden: {quantity: 0..0, step: 1, title: "garden: yes"}

procedures:
  agreement:
    stages:
      - {name: agreement, members: [house_buyer, house_seller], rule: {unanimous: true}, window: 30d}

plans:
  deal:
    title: The opening offer
    procedure: agreement
    terms:
      rooms: 6
      price: 100
      garden: 0

script:
  - {at: 0h, propose: deal, by: house_buyer}
