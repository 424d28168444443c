# Imported by parley import from GeniusWeb JSON: trip.json, trip1.json, trip2.json.
#
# Lost or changed:
#   - trip1.json: the reservation bid is replaced by its utility, 0.28: the party refuses deals with a lower utility
#
# Renamed:
#   - issue "by" is now by-issue
#
# The capitals only vote on the first offer, and make none of their own. To let them bargain, import with --bargain.

format: 2
scenario: trip
title: "trip"
about: >-
  Points are the utilities times 3. trip1 proposes the deal that it likes best.
  The others answer by their score sheets. At first they accept only a deal with their highest score.
  Then they accept less and less, but never less than their walk_away.
sources:
  - "GeniusWeb JSON: trip.json, trip1.json, trip2.json"

capitals:
  trip1:
    name: "trip1"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      days: {2: 0, 3: 0.6, 4: 1.2, 5: 1.8}
      by-issue: {train: 1.2, bus: 0.24}
    walk_away: 0.84
  trip2:
    name: "trip2"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      days: {2: 1.5, 3: 1, 4: 0.5, 5: 0}
      by-issue: {train: 0.75, bus: 1.5}

terms:
  days: {quantity: 2..5, step: 1, title: "days"}
  by-issue: {choice: [train, bus], title: "by"}

procedures:
  agreement:
    stages:
      - {name: agreement, members: [trip1, trip2], rule: {unanimous: true}, window: 30d}

plans:
  deal:
    title: The opening offer
    procedure: agreement
    terms:
      days: 5
      by-issue: train

script:
  - {at: 0h, propose: deal, by: trip1}
