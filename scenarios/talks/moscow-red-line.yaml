format: 2
scenario: moscow-red-line
title: "Ukraine 2025: looking for a deal within a red line"
about: |
  Can any plan satisfy both Moscow's red line and Kyiv's need for a deal that is defended? Reported: both positions.
  Invented: the amendments, the votes on them, the crash and their dates.

  On 6 March 2025 Moscow rejected European peacekeepers after a truce: it would regard them as NATO countries at war
  with it, and saw no room for compromise. Kyiv's concern, as London put it, is that a deal must hold and be defended.

  Three amendments look for a compromise. The first does not change the term that the veto cites, so the veto stands.
  The other two do: the veto ends, but then Kyiv does not consent. The red line and the concern are reported. Who
  amends the plan, the offer of monitors and Moscow's acceptance of the remaining terms are hypothetical.

  Watch who blocks each version. Moscow's veto stands even while its node is unreachable.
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
      needs: [{force: european}] # accepts a deal only if somebody defends it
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
  - {at: 0h, propose: settlement, by: london}
  # Moscow's node crashes. Its veto stands, because every node has it in its record.
  - {at: 2d, crash: moscow, for: 2d}
  # Version 2 adds fighter jets, which experts had suggested and London had not ruled out. The force is unchanged.
  # The veto cites the force, so it still stands.
  - {at: 3d, amend: settlement, by: london, set: {air-shield.jets: 120}}
  # Version 3 has no force. The veto cited the force, so it ends. For Kyiv, this is a pause that nobody defends.
  - {at: 5d, amend: settlement, by: paris, set: {force: none}, drop: air-shield.jets}
  # Version 4 offers monitors instead of troops: Moscow still accepts this, and Kyiv still does not.
  - {at: 9d, amend: settlement, by: london, set: {force: monitors}}
  # The vote closes on day 15. Only one of the two has consented, and nobody objects any more, so the plan lapses.

expect:
  - {plan: settlement, version: 1, blocked_by: moscow, at: 1d12h}
  - {plan: settlement, blocked_by: kyiv, at: 1d12h, not: true}
  - {plan: settlement, version: 2, blocked_by: moscow, at: 3d12h}
  - {plan: settlement, version: 3, blocked_by: kyiv, at: 7d}
  - {plan: settlement, blocked_by: moscow, at: 7d, not: true}
  - {plan: settlement, outcome: lapsed, version: 4, blocked_by: kyiv, within: 14d}
  - {plan: settlement, blocked_by: moscow, not: true}
  - {recorded: veto, by: moscow, within: 20h}
  - {recorded: consent, by: [kyiv, moscow]} # but they never consented to the same version
