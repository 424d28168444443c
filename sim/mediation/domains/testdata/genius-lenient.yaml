# Imported by parley import from Genius XML: harbour.xml, harbour_city.xml, harbour_port.xml.
#
# Lost or changed:
#   - harbour_city.xml: the discount factor 0.90 is ignored: in a scenario, utilities do not decrease over time
#   - harbour_empty_utility.xml: the file was skipped: it has no utilities, so it is a template rather than a party
#   - harbour_port.xml: uncertain preferences become certain: in the scenario, the party knows its whole score sheet
#
# Renamed:
#   - issue "Dues" is now dues
#   - value of dues "< €20" is now (< €20)
#   - issue "Quay & crane" is now quay-crane
#
# The capitals only vote on the first offer, and make none of their own. To let them bargain, import with --bargain.

format: 2
scenario: harbour
title: "harbour"
about: >-
  Points are the utilities times 100800000. harbour_city proposes the deal that it likes best.
  The others answer by their score sheets. At first they accept only a deal with their highest score.
  Then they accept less and less, but never less than their walk_away.
sources:
  - "Genius XML: harbour.xml, harbour_city.xml, harbour_port.xml"

capitals:
  harbour_city:
    name: "harbour_city"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      dues: {"€5": 50400000, "€10": 28000000, "(< €20)": 5600000}
      quay-crane: {"north & south": 10080000, "north & nothing else": 30240000, none: 15120000}
      0600-1800: {8: 20160000, 12: 8064000, 24: 8064000}
    walk_away: 25200000
  harbour_port:
    name: "harbour_port"
    policy: {replies_in: 6h..24h, concession: {linear: true}}
    scores:
      dues: {"€5": 0, "€10": 17116722.399204, "(< €20)": 39939018.931476}
      quay-crane: {"north & south": 25580981.068524, "north & nothing else": 6395245.267131, none: 0}
      0600-1800: {8: 17640000, 12: 35280000, 24: 35280000}
    walk_away: 20160000

terms:
  dues: {choice: ["€5", "€10", "(< €20)"], title: "Dues"}
  quay-crane: {choice: ["north & south", "north & nothing else", none], title: "Quay & crane"}
  0600-1800: {choice: [8, 12, 24], title: "0600-1800"}

procedures:
  agreement:
    stages:
      - {name: agreement, members: [harbour_city, harbour_port], rule: {unanimous: true}, window: 30d}

plans:
  deal:
    title: The opening offer
    procedure: agreement
    terms:
      dues: "€5"
      quay-crane: "north & nothing else"
      0600-1800: 8

script:
  - {at: 0h, propose: deal, by: harbour_city}
