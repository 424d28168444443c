format: 2
scenario: force
title: Each capital waits for others
about: |
  Alder collects pledges for a peacekeeping force. The capitals are invented.
start: 2025-03-03T09:00:00Z
horizon: 17d # how long the run lasts

# A capital with a policy acts by itself. "joins" says how many pledges it waits for.
capitals:
  alder:   {role: mediator}
  beech:   {role: mediator} # Beech, Maple and Willow pledge when Alder visits them
  maple:   {role: mediator}
  willow:  {role: mediator}
  aspen:   {policy: {replies_in: 6h..12h, joins: {force: 2}}}
  linden:  {policy: {replies_in: 6h..12h, joins: {force: 3}}}
  elder:   {policy: {replies_in: 6h..12h, joins: {force: {when: 3, requires: {pledged: force, by: maple}}}}}
  hazel:   {policy: {replies_in: 6h..12h, joins: {force: 4}}}
  juniper: {policy: {replies_in: 6h..12h, joins: {force: 5}}}
  rowan:   {policy: {replies_in: 6h..12h, joins: {force: {when: 7, requires: {pledged: force, by: beech}}}}}
  spruce:  {role: mediator}

terms: # what the capitals negotiate about (not Raft terms)
  force: {flag: true, title: Troops for a force}

# Who decides on a plan, by which rule, and how long they have (the window).
procedure: {name: founders, members: alder, rule: {consent_of: alder}, window: 5d}

plans:
  force:
    title: A force of the willing
    terms: {force: true}
    requires: {pledged: force, by_at_least: 10}

script:
  - {at: day 1 09:00, propose: force, by: alder}
  - {at: day 1 09:00, pledge: force, by: alder}
  # The three visits. Keep the times, and swap the names after "by".
  - {at: day 2 09:00, pledge: force, by: willow}
  - {at: day 7 09:00, pledge: force, by: maple}
  - {at: day 12 09:00, pledge: force, by: beech}
  # The rivals. A step with "when" happens as soon as its condition is true.
  - {when: {pledged: force, by: beech}, leave: juniper}
  - {when: {pledged: force, by: willow}, leave: [linden, rowan]}

# The goal. The run reports whether it was reached.
expect:
  - {plan: force, agreement: in-force}
