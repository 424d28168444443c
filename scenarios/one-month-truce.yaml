format: 2
scenario: one-month-truce
title: "Ukraine 2025: a one-month truce in the air, at sea and on energy sites"
about: |
  Could the one-month truce that London and Paris proposed in March 2025 have passed? This is a hypothesis: the moves
  and their dates are invented, and the parties never accepted the plan.

  After the London summit of 2 March 2025, London and Paris proposed a truce of one month in the air, at sea and on
  energy sites, but not on the front line, where nobody could verify it. Moscow refused European troops.

  The scenario energy-2025 has what really followed: 30 days without strikes on energy, and nothing more.

  London, Paris and Kyiv draft. Then Kyiv, Moscow and Washington must all consent. Ankara is an observer: it gets the
  log, but has no vote. Watch two vetoes that end when the text changes, a consent that waits for another, and a crash
  of London's node, which delays an amendment and changes nobody's mind.
sources:
  - Newspaper report on the London summit, 3 March 2025 (one month; air, sea, energy infrastructure; land left out)
  - Newspaper report on the plans for peacekeepers, 6 March 2025 (Moscow accepts no European force)
start: 2025-03-02T15:00:00Z
horizon: 40d # the drafting, the answers, and the month itself
capitals:
  london: {role: mediator}
  paris:
    role: mediator
    policy:
      replies_in: 1h..3h
      red_lines: [{truce.land: true}] # nobody could say who broke the truce along the front
  kyiv: {role: belligerent} # scripted: its consent depends on Washington's
  moscow:
    role: belligerent
    policy:
      replies_in: 12h..36h
      red_lines: [{force: european}] # it would mean NATO countries in the war
  washington:
    role: guarantor
    policy: {replies_in: 6h..24h}
  ankara: {role: observer} # it was at the summit; it receives the record and has no vote

terms:
  truce.air:      {flag: true, title: No attacks from the air}
  truce.sea:      {flag: true, title: No attacks at sea}
  truce.energy:   {flag: true, title: No attacks on energy infrastructure}
  truce.land:     {flag: true, title: No attacks along the front line}
  truce.duration: {duration: [14d, 30d, 60d], title: Length of the truce}
  force:          {choice: {none: None, european: European}, title: Troops that watch over the truce}

procedures:
  plan:
    on_amendment: restart # after a change, the first stage is asked again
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
  # The first draft also covers the land. Paris has a veto in the first stage, and uses it against this term.
  - {at: 0h, propose: truce, by: london}
  # Version 2 is the plan as it was reported. The veto cited truce.land. The term is gone, so the veto ends.
  - {at: 8h, amend: truce, by: paris, drop: truce.land}
  - {at: 12h, consent: truce, by: [london, kyiv]}
  # Now the parties are asked. Kyiv does not want to stand alone: its consent counts only if Washington consents.
  - {at: 1d, consent: truce, by: kyiv, if: {consented: washington}}
  # Meanwhile Moscow's policy vetoes the European force. London wants to remove it, but its node fails. This machine
  # is also the Raft leader. The others elect a new leader, and nobody's position changes.
  - {at: 3d18h, crash: london, for: 18h}
  - {at: 4d, amend: truce, by: london, set: {force: none}} # it waits for the node: late, but not refused
  # Version 3 takes the same way again: first the drafters (Paris by its policy), then the parties.
  - {at: 5d, consent: truce, by: kyiv}
  - {at: 5d1h, consent: truce, by: kyiv, if: {consented: washington}}
  # Washington's policy and Moscow's find nothing to refuse in version 3. That is the hypothesis.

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
