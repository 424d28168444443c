format: 2
scenario: force
title: Each capital waits for others
about: |
  Each capital pledges when enough others have. Some leave if a certain capital pledges before them. All of it is invented.
start: 2025-03-03T09:00:00Z
horizon: 17d

capitals:
  alder:   {role: mediator}
  beech:   {role: mediator} # these three pledge when somebody visits them
  maple:   {role: mediator}
  willow:  {role: mediator}
  aspen:   {policy: {replies_in: 6h..12h, joins: {force: 2}}}
  linden:  {policy: {replies_in: 6h..12h, joins: {force: 3}}}
  elder:   {policy: {replies_in: 6h..12h, joins: {force: {when: 3, requires: {pledged: force, by: maple}}}}}
  hazel:   {policy: {replies_in: 6h..12h, joins: {force: 4}}}
  juniper: {policy: {replies_in: 6h..12h, joins: {force: 5}}}
  rowan:   {policy: {replies_in: 6h..12h, joins: {force: {when: 7, requires: {pledged: force, by: beech}}}}}
  spruce:  {role: mediator}

terms:
  force: {flag: true, title: Troops for a force}

procedure: {name: founders, members: alder, rule: {consent_of: alder}, window: 5d}

plans:
  force:
    title: A force of the willing
    terms: {force: true}
    requires: {pledged: force, by_at_least: 10}

script:
  - {at: 0h, propose: force, by: alder}
  - {at: 0h, pledge: force, by: alder}
  # The three visits. Change their order.
  - {at: 1d, pledge: force, by: beech}
  - {at: 6d, pledge: force, by: willow}
  - {at: 11d, pledge: force, by: maple}
  # Who leaves if a certain capital pledges first. An earlier pledge still counts.
  - {when: {pledged: force, by: beech}, leave: juniper}
  - {when: {pledged: force, by: willow}, leave: [linden, rowan]}

expect:
  - {plan: force, agreement: in-force}
