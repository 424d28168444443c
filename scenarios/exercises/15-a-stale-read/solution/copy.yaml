format: 2
scenario: copy
title: Read, then decide
about: |
  Dogwood wants to pledge troops if three others do. It asks its own node how many have pledged.
start: 2025-03-03T09:00:00Z
horizon: 10d

capitals: # Alder is the first, so its node is the leader
  alder:
  beech:
  cedar:
  elm:
  dogwood:

terms:
  force: {flag: true, title: Troops for a force}

script:
  - {at: day 1 15:00, pledge: force, by: [alder, beech, cedar]}
  - {at: day 2 09:00, cut: [alder, dogwood]} # the others can still reach both
  - {at: day 3 09:00, unpledge: force, by: [beech, cedar]}
  - {at: day 4 09:00, pledge: force, by: dogwood, if: {pledged: force, by_at_least: 4}} # three others, and Dogwood
