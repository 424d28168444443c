# Imported by parley import from GeniusWeb JSON: ferry.json, ferry_coast.json, ferry_isle.json.
#
# Lost or changed:
#   - ferry_isle.json: the reservation bid is replaced by its utility, 0.282: the party refuses deals with a lower utility
#
# Renamed:
#   - issue "price per car" is now price-per-car
#
# The capitals only vote on the first offer, and make none of their own. To let them bargain, import with --bargain.

format: 2
scenario: ferry
title: "ferry"
about: >-
  Points are the utilities times 50. coast proposes the deal that it likes best.
  The others answer by their score sheets. At first they accept only a deal with their highest score.
  Then they accept less and less, but never less than their walk_away.
sources:
  - "GeniusWeb JSON: ferry.json, ferry_coast.json, ferry_isle.json"

capitals:
  coast:
    name: "coast"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      price-per-car: {4: 1.1, 5.5: 7.7, 7: 14.3, 8.5: 20.9, 10: 27.5}
      sailings: {2: 11.25, 4: 12.5, 6: 2.5}
      season: {all year: 0, summer only: 10}
    walk_away: 15.5
  isle:
    name: "isle"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      price-per-car: {4: 15, 5.5: 11.625, 7: 8.25, 8.5: 4.875, 10: 1.5}
      sailings: {2: 0, 4: 12.333321, 6: 18.5}
      season: {all year: 16.5, summer only: 2.475}
    walk_away: 14.1

terms:
  price-per-car: {quantity: 4..10, step: 1.5, title: "price per car"}
  sailings: {quantity: 2..6, step: 2, title: "sailings"}
  season: {choice: [all year, summer only], title: "season"}

procedures:
  agreement:
    stages:
      - {name: agreement, members: [coast, isle], rule: {unanimous: true}, window: 30d}

plans:
  deal:
    title: The opening offer
    procedure: agreement
    terms:
      price-per-car: 10
      sailings: 4
      season: summer only

script:
  - {at: 0h, propose: deal, by: coast}
