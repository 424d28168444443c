format: 2
scenario: one-month-truce
title: "Ukraine 2025: a one-month truce in the air, at sea and on energy sites"
about: |
  Could the one-month truce that London and Paris proposed in March 2025 have passed? This is hypothetical: the moves
  and their dates are invented, and the parties never accepted the plan.

  After the London summit of 2 March 2025, London and Paris proposed a one-month truce in the air, at sea and on
  energy sites, but not on the front line, where nobody could verify it. Moscow refused European troops.

  The scenario energy-2025 shows what really followed: a 30-day halt to strikes on energy sites, and nothing more.

  London, Paris and Kyiv draft the plan. Then Kyiv, Moscow and Washington must all consent. Ankara is an observer: it gets
  the log, but does not vote. Watch for two vetoes that end when the terms change, a conditional consent, and a crash
  of London's node, which delays an amendment and changes nobody's mind.
sources:
  - Newspaper report on the London summit, 3 March 2025 (one month; air, sea, energy infrastructure; land left out)
  - Newspaper report on the plans for peacekeepers, 6 March 2025 (Moscow accepts no European force)
start: 2025-03-02T15:00:00Z
horizon: 40d # covers the drafting, the voting and the month of the truce
capitals:
  london: {role: mediator}
  paris:
    role: mediator
    policy:
      replies_in: 1h..3h
      red_lines: [{truce.land: true}] # violations along the front could not be attributed
  kyiv: {role: belligerent} # scripted: its consent depends on Washington's
  moscow:
    role: belligerent
    policy:
      replies_in: 12h..36h
      red_lines: [{force: european}] # in Moscow's view, this would bring NATO countries into the war
  washington:
    role: guarantor
    policy: {replies_in: 6h..24h}
  ankara: {role: observer} # attended the summit; receives the record, but does not vote

terms:
  truce.air:      {flag: true, title: No attacks from the air}
  truce.sea:      {flag: true, title: No attacks at sea}
  truce.energy:   {flag: true, title: No attacks on energy infrastructure}
  truce.land:     {flag: true, title: No attacks along the front line}
  truce.duration: {duration: [14d, 30d, 60d], title: Length of the truce}
  force:          {choice: {none: None, european: European}, title: Troops that watch over the truce}

procedures:
  plan:
    on_amendment: restart # after an amendment, voting restarts at the first stage
    stages:
      - {name: drafting, members: [london, paris, kyiv], rule: unanimous, window: 5d}
      - {name: parties, members: [kyiv, moscow, washington], rule: {consent_of: [kyiv, moscow, washington]}, window: 20d}

plans:
  truce:
    title: The truce of London and Paris
    procedure: plan
    terms:
      truce.air: true
      truce.sea: true
      truce.energy: true
      truce.land: true
      truce.duration: 30d
      force: european
    lasts: truce.duration

script:
  # The first draft also covers fighting on land. Paris has a veto in the first stage, and uses it against this term.
  - {at: 0h, propose: truce, by: london}
  # Version 2 is the plan as it was reported. The veto cited truce.land. The term is gone, so the veto ends.
  - {at: 8h, amend: truce, by: paris, drop: truce.land}
  - {at: 12h, consent: truce, by: [london, kyiv]}
  # Now the parties vote. Kyiv does not want to stand alone, so its consent counts only if Washington consents.
  - {at: 1d, consent: truce, by: kyiv, if: {consented: washington}}
  # Meanwhile Moscow's policy vetoes the European force. London wants to remove the force, but its node crashes. That
  # node was the Raft leader. The others elect a new leader, and nobody's position changes.
  - {at: 3d18h, crash: london, for: 18h}
  - {at: 4d, amend: truce, by: london, set: {force: none}} # delayed until the node restarts, but not refused
  # Version 3 goes through the same stages: first the drafters (Paris votes automatically), then the parties.
  - {at: 5d, consent: truce, by: kyiv}
  - {at: 5d1h, consent: truce, by: kyiv, if: {consented: washington}}
  # Washington's and Moscow's policies accept version 3. This is hypothetical.

expect:
  - {plan: truce, version: 1, stage: drafting, blocked_by: paris, at: 4h}
  - {plan: truce, version: 2, stage: parties, at: 1d}
  - {plan: truce, version: 2, blocked_by: moscow, at: 3d12h}
  - {plan: truce, version: 2, stage: parties, at: 4d6h} # nothing changes while London is down
  - {recorded: amend, plan: truce, by: london, within: 4d12h}
  - {plan: truce, outcome: adopted, version: 3, within: 7d}
  - {plan: truce, agreement: in-force, at: 20d}
  - {plan: truce, agreement: expired} # after a month; a longer truce would be another plan
  - {elections: 2..5} # one at the start, and one or more to replace London
