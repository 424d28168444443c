scenario: istanbul
title: "Istanbul, 2 June 2025: the two memoranda"
horizon: 30d

capitals:
  mediator: {name: Mediator, role: mediator}
  russia:
    name: Russia
    policy:
      red_lines:
        - {start-of-the-ceasefire: at-once-without-conditions}
        - {territory: no-recognition-talks-start-from-the-line}
        - {war-damage: paid-from-frozen-assets}
      needs:
        - {alliances: [neutrality, moratorium-of-15-years]}
        - {foreign-troops-in-ukraine: banned}
      unsure:
        red_lines:
          - {foreign-arms-during-the-ceasefire: continue}
  ukraine:
    name: Ukraine
    policy:
      red_lines:
        - {start-of-the-ceasefire: after-ukraine-leaves-the-four-regions}
        - {monitoring: bilateral-centre}
        - {foreign-arms-during-the-ceasefire: stop}
        - {mobilisation-in-ukraine: stops}
        - {territory: five-regions-are-recognised-as-russian}
        - {alliances: neutrality}
        - {size-of-the-ukrainian-forces: capped}
        - {sanctions: all-are-lifted}
        - {russian-is-an-official-language: true}
      needs:
        - {deported-children-are-returned: true}
        - {security-guarantees-for-ukraine: true}

terms:
  start-of-the-ceasefire: {title: 1. Start of the ceasefire, choice: {at-once-without-conditions: "At once, without conditions", after-ukraine-leaves-the-four-regions: After Ukraine leaves the four regions, with-a-mutual-freeze-on-redeployment: With a mutual freeze on redeployment}}
  length-of-the-ceasefire: {title: 2. Length of the ceasefire, choice: {30-days: 30 days, 90-days: 90 days}}
  monitoring: {title: 3. Monitoring, choice: {bilateral-centre: Bilateral centre, led-by-the-us-with-third-states: "Led by the US, with third states", bilateral-centre-with-third-party: Bilateral centre with third-party observers}}
  foreign-arms-during-the-ceasefire: {title: 4. Foreign arms during the ceasefire, choice: {continue: Continue, stop: Stop}}
  mobilisation-in-ukraine: {title: 5. Mobilisation in Ukraine, choice: {stops: Stops, stops-on-both-sides: Stops on both sides}}
  territory: {title: 6. Territory, choice: {five-regions-are-recognised-as-russian: Five regions are recognised as Russian, no-recognition-talks-start-from-the-line: "No recognition; talks start from the line of contact", status-is-deferred: Status is deferred}}
  alliances: {title: 7. Alliances, choice: {neutrality: Neutrality, moratorium-of-15-years: Moratorium of 15 years, ukraine-chooses-freely: Ukraine chooses freely}}
  foreign-troops-in-ukraine: {title: 8. Foreign troops in Ukraine, choice: {banned: Banned, allowed: Allowed}}
  size-of-the-ukrainian-forces: {title: 9. Size of the Ukrainian forces, choice: {capped: Capped, no-cap: No cap}}
  sanctions: {title: 10. Sanctions, choice: {all-are-lifted: All are lifted, lifted-in-stages-with-snapback: "Lifted in stages, with snapback"}}
  war-damage: {title: 11. War damage, choice: {claims-are-waived: Claims are waived, paid-from-frozen-assets: Paid from frozen assets, joint-fund: Joint fund}}
  russian-is-an-official-language: {title: 12. Russian is an official language, flag: true}
  elections-within-100-days-of-the-end-of: {title: 13. Elections within 100 days of the end of martial law, flag: true}
  deported-children-are-returned: {title: 14. Deported children are returned, flag: true}
  prisoners-of-war-all-for-all: {title: "15. Prisoners of war, all for all", flag: true}
  security-guarantees-for-ukraine: {title: 16. Security guarantees for Ukraine, flag: true}

procedures:
  signing:
    stages: [{members: [russia, ukraine], rule: unanimous, window: 15d}]

plans:
  russian-memorandum:
    title: Russian memorandum
    terms:
      start-of-the-ceasefire: after-ukraine-leaves-the-four-regions
      length-of-the-ceasefire: 30-days
      monitoring: bilateral-centre
      foreign-arms-during-the-ceasefire: stop
      mobilisation-in-ukraine: stops
      territory: five-regions-are-recognised-as-russian
      alliances: neutrality
      foreign-troops-in-ukraine: banned
      size-of-the-ukrainian-forces: capped
      sanctions: all-are-lifted
      war-damage: claims-are-waived
      russian-is-an-official-language: true
      elections-within-100-days-of-the-end-of: true
  ukrainian-memorandum:
    title: Ukrainian memorandum
    terms:
      start-of-the-ceasefire: at-once-without-conditions
      length-of-the-ceasefire: 30-days
      monitoring: led-by-the-us-with-third-states
      foreign-arms-during-the-ceasefire: continue
      territory: no-recognition-talks-start-from-the-line
      alliances: ukraine-chooses-freely
      foreign-troops-in-ukraine: allowed
      size-of-the-ukrainian-forces: no-cap
      sanctions: lifted-in-stages-with-snapback
      war-damage: paid-from-frozen-assets
      deported-children-are-returned: true
      prisoners-of-war-all-for-all: true
      security-guarantees-for-ukraine: true

script:
  - {at: 0h, propose: russian-memorandum, by: russia}
  - {at: 0h, propose: ukrainian-memorandum, by: ukraine}
