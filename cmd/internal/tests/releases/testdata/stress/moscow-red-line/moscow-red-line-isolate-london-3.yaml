# Found by parley stress in moscow-red-line. London cut off from 6 March 2025, 09:00 until the run ends: “A truce with somebody to watch over it” is never proposed.
scenario: moscow-red-line-isolate-london-3
title: "Ukraine 2025: a red line, and what lies on either side of it"
about: |
  On 6 March 2025 Moscow rejected European peacekeepers after a truce: it would take them for NATO countries at war
  with it, and saw no room for compromise. Kyiv's concern, as London put it, is that a deal must hold and be defended.

  Three amendments look for a text between the two. The first does not change what the veto cites, so the veto stays.
  The other two do: the veto ends, but then Kyiv does not consent. The red line and the concern are reported. Who
  amends, the offer of monitors, and that Moscow accepts what remains, are hypotheses.

  Watch who blocks the plan after each version. Moscow's veto stays while Moscow cannot be reached.
sources:
  - Newspaper report with Moscow's position, 6 March 2025 (no European peacekeepers; the idea of 120 fighter jets)
  - News agency and newspaper reports before the London summit, 2 March 2025 (a deal has to be defended)
start: 2025-03-06T09:00:00Z
horizon: 20d

capitals:
  london: {role: mediator}
  paris:  {role: mediator}
  kyiv:
    role: belligerent
    policy:
      replies_in: 4h..10h
      needs: [{force: european}] # it accepts only a deal that somebody defends
  moscow:
    role: belligerent
    policy:
      replies_in: 12h..20h
      red_lines: [{force: european}]
  brussels: {role: observer}

terms:
  truce:           {flag: true, title: The fighting stops}
  force:           {choice: [none, monitors, european], title: Who stands between the parties}
  air-shield.jets: {quantity: 0..120, unit: fighter jets, title: A European air shield}

procedures:
  settlement:
    on_amendment: stay # an amendment does not change the deadline
    stages:
      - {name: parties, members: [kyiv, moscow], rule: {unanimous: true}, window: 14d}

plans:
  settlement:
    title: A truce with somebody to watch over it
    terms: {truce: true, force: european}

script:
  # Version 1: Kyiv consents. Moscow vetoes, and cites the force.
  - {at: 0h, isolate: london, for: 20d1m}
  - {at: 0h, propose: settlement, by: london}
  # Moscow's machine fails. Its veto stays, because it is in the record that all machines have.
  - {at: 2d, crash: moscow}
  # Version 2 adds fighter jets. This was an idea of experts, and London did not reject it. The force stays as it was.
  # The veto cites the force, so the veto stays too.
  - {at: 3d, amend: settlement, by: london, set: {air-shield.jets: 120}}
  - {at: 4d, restart: moscow} # it receives version 2, and its own veto
  # Version 3 has no force. The veto cited the force, so it ends. For Kyiv, this is a pause that nobody defends.
  - {at: 5d, amend: settlement, by: paris, set: {force: none}, drop: air-shield.jets}
  # Version 4 offers monitors instead of troops: Moscow still accepts this, and Kyiv still does not.
  - {at: 9d, amend: settlement, by: london, set: {force: monitors}}
answers_wait: true
expect: [{recorded: propose, plan: settlement, not: true}]
