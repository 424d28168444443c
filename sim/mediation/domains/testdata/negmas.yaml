# Imported by parley import from NegMAS: market.yml, buyer.yml, seller.yml.
#
# Lost or changed:
#   - buyer.yml: the profile adds 0.125 to the utility of every deal: in the scenario, this is part of the points for each value of amount
#   - seller.yml: the discount of the ExpDiscountedUFun is ignored: in a scenario, utilities do not decrease over time
#
# The capitals only vote on the first offer, and make none of their own. To let them bargain, import with --bargain.

format: 2
scenario: market
title: "market"
about: >-
  Points are the utilities times 1. buyer proposes the deal that it likes best.
  The others answer by their score sheets. At first they accept only a deal with their highest score.
  Then they accept less and less, but never less than their walk_away.
sources:
  - "NegMAS: market.yml, buyer.yml, seller.yml"

capitals:
  buyer:
    name: "buyer"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      amount: {1: 0.125, 2: 0.375, 3: 0.625, 4: 0.875}
      when: {now: 1, later: 0.5}
    walk_away: 0.25
  seller:
    name: "seller"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      amount: {1: 1, 2: 0.5, 3: 0.25, 4: 0}
      when: {now: 0, later: 0.5}

terms:
  amount: {quantity: 1..4, step: 1, title: "amount"}
  when: {choice: [now, later], title: "when"}

procedures:
  agreement:
    stages:
      - {name: agreement, members: [buyer, seller], rule: {unanimous: true}, window: 30d}

plans:
  deal:
    title: The opening offer
    procedure: agreement
    terms:
      amount: 4
      when: now

script:
  - {at: 0h, propose: deal, by: buyer}
