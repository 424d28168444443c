# Imported by parley import from NegMAS: grain.yml, buyer.yml, seller.yml.
#
# Lost or changed:
#   - buyer.yml: the profile adds 0.05 to the utility of every deal: in the scenario, this is part of the points for each value of tonnes
#   - seller.yml: the discount of the ExpDiscountedUFun is ignored: in a scenario, utilities do not decrease over time
#
# Renamed:
#   - issue "return route" is now return-route
#
# The capitals only vote on the first offer, and make none of their own. To let them bargain, import with --bargain.

format: 2
scenario: grain
title: "grain"
about: >-
  Points are the utilities times 3. buyer proposes the deal that it likes best.
  The others answer by their score sheets. At first they accept only a deal with their highest score.
  Then they accept less and less, but never less than their walk_away.
sources:
  - "NegMAS: grain.yml, buyer.yml, seller.yml"

capitals:
  buyer:
    name: "buyer"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      tonnes: {2: 1.3375, 3: 2.3375, 4: 3.3375, 5: 2.5875, 6: 1.8375, 7: 1.0875}
      price: {10: 1.26, 12: 1.176, 15: 0.735, 20: -0.84}
      route: {sea: 0, "rail (1 track)": 0.75, 3: 0.5625}
      return-route: {sea: 0.18, "rail (1 track)": 0.18, 3: 0.18}
    walk_away: 0.93
  seller:
    name: "seller"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      tonnes: {2: 0, 3: 0.3, 4: 0.6, 5: 0.9, 6: 1.2, 7: 1.5}
      price: {10: 4.5, 12: 5.4, 15: 6.75, 20: 9}
      route: {sea: 0.75, "rail (1 track)": 0.525, 3: 0.15}
      return-route: {sea: 2.25, "rail (1 track)": 1.575, 3: 0.45}
    walk_away: 6.75

terms:
  tonnes: {quantity: 2..7, step: 1, title: "tonnes"}
  price: {choice: [10, 12, 15, 20], title: "price"}
  route: {choice: [sea, "rail (1 track)", 3], title: "route"}
  return-route: {choice: [sea, "rail (1 track)", 3], title: "return route"}

procedures:
  agreement:
    stages:
      - {name: agreement, members: [buyer, seller], rule: {unanimous: true}, window: 30d}

plans:
  deal:
    title: The opening offer
    procedure: agreement
    terms:
      tonnes: 4
      price: 10
      route: "rail (1 track)"
      return-route: sea

script:
  - {at: 0h, propose: deal, by: buyer}
