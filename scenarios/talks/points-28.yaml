format: 2
scenario: points-28
title: "Ukraine 2025: twenty-eight points, and a European version"
about: |
  The American draft of November 2025 and the version from Berlin, London and Paris ("Europe"), article by article. Each
  article is reduced to the question on which the drafts could differ, and the titles are ours. Washington mediates.

  Hypothetical: every red line and need, the vote and its dates, and the values that neither draft has. No such vote was held.
  The limits follow public statements only in part. Kyiv spoke against any ceiling on its forces, and Moscow called parts of
  the American draft unacceptable; here Kyiv accepts 800,000, and Moscow accepts that draft. The sources below do not show the
  European version of articles 15, 20, 26 and 28, or that it leaves articles 13, 16 to 19, 23, 24 and 27 as they are.
basis: The limits are hypotheses. Drawn in part from public statements.
sources:
  - LIGA.net, November 2025, after Axios and The Telegraph (the American draft)
  - Reuters in The Straits Times, 24 November 2025 (the European version)
  - Report.az, 24 November 2025, and Net.hr, November 2025 (how they differ on forces, territory, assets and elections)
  - RBC-Ukraine, November 2025 (the amnesty)
  - Polskie Radio, 24 November 2025 (Kyiv's red lines on territory, forces and alliances)
  - TASS, 23 November 2025 (Brussels on forces and frozen assets)
  - International Affairs (Moscow), November 2025 (Moscow calls a European plan unconstructive)
  - Pravda.ru, December 2025, after NBC News (what Moscow insists on)
start: 2025-11-20
horizon: 30d
capitals:
  washington: {role: mediator, policy: consent}
  kyiv:
    role: belligerent
    policy: # hypothetical
      replies_in: 1d..3d
      red_lines: [{land: ceded}, {nato: barred}, {army: "< 800000"}, {amnesty: full}]
      needs: [{us-guarantee: article-5}]
  moscow:
    role: belligerent
    policy: # hypothetical
      replies_in: 2d..5d
      red_lines: [{nato-troops: [peacetime, free]}, {assets: frozen}]
      needs: [{land: ceded}, {nato: barred}]
  europe:
    role: guarantor
    policy: # hypothetical
      replies_in: 1d..3d
      red_lines: [{enlargement: true}, {assets: funds}]
terms:
  sovereignty: {flag: true, title: 1. Sovereignty of Ukraine is confirmed}
  non-aggression: {choice: {europe: With Europe, nato: With NATO}, title: 2. Pact of non-aggression}
  enlargement: {flag: true, title: 3. NATO takes no new members}
  dialogue: {choice: {mediated: Mediated by Washington, direct: Direct and after the peace}, title: 4. Dialogue of Russia and NATO}
  guarantees: {flag: true, title: 5. Ukraine gets security guarantees}
  army: {quantity: 400000..1000000, step: 50000, unit: soldiers, title: 6. Ceiling of the Ukrainian forces}
  nato: {choice: {barred: Barred by the constitution, consensus: Depends on a consensus of the members}, title: 7. Membership of NATO}
  nato-troops: {choice: {none: None, peacetime: None permanently in peacetime, free: No limit}, title: 8. NATO troops in Ukraine}
  jets: {choice: {european: European, nato: Of NATO}, title: 9. Fighter jets in Poland}
  us-guarantee: {choice: {conditional: Paid and conditional, article-5: Like Article 5}, title: 10. American guarantee}
  eu: {flag: true, title: 11. Ukraine may join the EU}
  recovery: {flag: true, title: 12. Package for reconstruction}
  sanctions: {choice: {staged: Lifted in stages, kept: Kept}, title: 13. Sanctions and the G8}
  assets: {choice: {funds: Put into American-led funds, frozen: Frozen until damage is paid, returned: Returned}, title: 14. Frozen Russian assets}
  working-group: {choice: {two: Washington and Moscow, four: With Kyiv and Europe}, title: 15. Working group on security}
  law: {flag: true, title: 16. Russia puts non-aggression into law}
  arms-control: {flag: true, title: 17. Nuclear treaties are extended}
  non-nuclear: {flag: true, title: 18. Ukraine stays non-nuclear}
  plant: {quantity: 0..100, step: 10, unit: "%", title: 19. Ukrainian share of the power of the Zaporizhzhia plant}
  minorities: {choice: {both: Programmes in both countries, eu-rules: Rules of the EU}, title: 20. Languages and religions}
  land: {choice: {ceded: All of Donbas is de facto Russian, line: Talks begin from the line of contact}, title: 21. Territory}
  no-force: {flag: true, title: 22. No change of lines by force}
  river: {flag: true, title: 23. Trade on the Dnipro and the Black Sea}
  humanitarian: {flag: true, title: 24. Prisoners and children return}
  elections: {choice: {hundred-days: In 100 days, soon: As soon as possible}, title: 25. Elections in Ukraine}
  amnesty: {choice: {full: Full amnesty, victims: Provision for victims}, title: 26. Amnesty}
  council: {flag: true, title: 27. A council watches over the agreement}
  ceasefire: {choice: {after-retreat: After the retreat, supervised: After the retreat and under supervision}, title: 28. Ceasefire}
procedures:
  shuttle:
    stages: [{members: [kyiv, moscow, europe], rule: unanimous, window: 20d}]
plans:
  american:
    title: The American draft
    terms: {sovereignty: true, non-aggression: europe, enlargement: true, dialogue: mediated, guarantees: true, army: 600000,
      nato: barred, nato-troops: none, jets: european, us-guarantee: conditional, eu: true, recovery: true, sanctions: staged,
      assets: funds, working-group: two, law: true, arms-control: true, non-nuclear: true, plant: 50, minorities: both,
      land: ceded, no-force: true, river: true, humanitarian: true, elections: hundred-days, amnesty: full, council: true,
      ceasefire: after-retreat}
  european:
    title: The European version
    based_on: american
    terms: {non-aggression: nato, enlargement: false, dialogue: direct, army: 800000, nato: consensus, nato-troops: peacetime,
      jets: nato, us-guarantee: article-5, assets: frozen, working-group: four, minorities: eu-rules, land: line,
      elections: soon, amnesty: victims, ceasefire: supervised}
script:
  - {at: 12h, propose: american, by: washington}
  - {at: 2025-11-23, propose: european, by: europe}
expect:
  - {plan: american, outcome: rejected, blocked_by: [europe, kyiv]}
  - {plan: european, outcome: rejected, blocked_by: moscow}
