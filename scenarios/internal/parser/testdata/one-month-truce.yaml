scenario: one-month-truce              # its id: the name of the file without .yaml
title: A one-month truce in the air, at sea and on energy infrastructure
about: |
  Two or three sentences of background and what to watch for.
start: 2025-03-02T15:00:00Z
horizon: 30d                           # the run lasts at most 30 days
seed: 1                                # the default; the option --seed replaces it

capitals:
  london:     {name: London, role: mediator}
  paris:      {role: mediator}         # it has no name, so it is called Paris
  kyiv:       {role: belligerent, weights: {population: 38}}
  moscow:
    role: belligerent
    policy:                            # how it answers if the script does not say how
      replies_in: 12h..36h
      red_lines: [{force: [coalition, nato]}]         # it objects to these values, with a veto if it has one
      needs: [{truce.duration: ">= 30d"}]             # it does not consent without this
  washington: {role: guarantor}
  ankara:     {role: observer}         # no vote on plans, and no vote in Raft
groups:
  belligerents: [kyiv, moscow]

terms:
  truce.air:      {flag: true, title: No attacks from the air}
  truce.duration: {duration: [14d, 30d, 60d]}
  force:          {choice: [none, un, coalition, nato]}
  troops:         {quantity: 0..30000, step: 1000, unit: people}
  line:           {choice: [current, pre-2022], reserved_to: [kyiv, moscow]}

rules:
  all-drafters: {unanimous: true}
  accepted:     {all: [{consent_of: [kyiv, moscow]}, {no_objection_from: [washington]}]}

procedures:
  plan:
    on_amendment: restart              # the other value is stay
    stages:
      - {name: drafting, members: [london, paris, kyiv], rule: all-drafters, window: 5d}
      - {name: parties, members: [kyiv, moscow, washington], rule: accepted, window: 20d, decides: when-won}

plans:
  truce:
    title: The Paris text
    procedure: plan
    terms: {truce.air: true, truce.duration: 30d, force: coalition, troops: 10000}
    lasts: truce.duration
    requires: []                       # what must hold before the plan enters into force, such as {pledged: force, by_at_least: 5}

script:                                # each step has one verb
  - {at: 0h, propose: truce, by: paris}
  - {at: 6h, consent: truce, by: [london, kyiv]}
  - {at: 2d, veto: truce, by: moscow, citing: [force], saying: No troops of NATO countries}
  - {at: 3d, amend: truce, by: london, set: {force: un}, drop: [troops]}
  - {at: 4d, consent: truce, by: washington, if: {pledged: {force: {by_at_least: 5}}}}
  - {at: 5d, cut: [kyiv, washington]}
  - {when: {plan: truce, is: adopted}, after: 1h, heal: [kyiv, washington]}

expect:
  - {plan: truce, outcome: adopted, within: 10d}
