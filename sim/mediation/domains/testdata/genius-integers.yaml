# Imported by parley import from NegMAS: lease.xml, lease_owner.xml, lease_tenant.xml.
#
# Lost or changed:
#   - lease_owner.xml: the profile adds 0.125 to the utility of every deal: in the scenario, this is part of the points for each value of Rent
#   - lease_tenant: the file has no reservation value, so the party accepts every deal: its walk_away is the score of the worst deal
#
# Renamed:
#   - issue "Rent" is now rent
#   - issue "Rooms" is now rooms
#
# The capitals only vote on the first offer, and make none of their own. To let them bargain, import with --bargain.

format: 2
scenario: lease
title: "lease"
about: >-
  Points are the utilities times 1. lease_owner proposes the deal that it likes best.
  The others answer by their score sheets. At first they accept only a deal with their highest score.
  Then they accept less and less, but never less than their walk_away.
sources:
  - "NegMAS: lease.xml, lease_owner.xml, lease_tenant.xml"

capitals:
  lease_owner:
    name: "lease_owner"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      rent: {3: 0.575, 4: 0.725, 5: 0.875, 6: 1.025, 7: 1.175, 8: 1.325}
      rooms: {0: 1, 1: 0.75, 2: 0.25, 3: 0}
    walk_away: 0.3
  lease_tenant:
    name: "lease_tenant"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      rent: {3: 0.15, 4: 0.025, 5: -0.1, 6: -0.225, 7: -0.35, 8: -0.475}
      rooms: {0: 0, 1: 1, 2: 2.5, 3: 3}
    walk_away: -0.475

terms:
  rent: {quantity: 3..8, step: 1, title: "Rent"}
  rooms: {quantity: 0..3, step: 1, title: "Rooms"}

procedures:
  agreement:
    stages:
      - {name: agreement, members: [lease_owner, lease_tenant], rule: {unanimous: true}, window: 30d}

plans:
  deal:
    title: The opening offer
    procedure: agreement
    terms:
      rent: 8
      rooms: 0

script:
  - {at: 0h, propose: deal, by: lease_owner}
