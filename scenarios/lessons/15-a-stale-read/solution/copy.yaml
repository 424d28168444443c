format: 2
scenario: copy
title: Dogwood reads its own copy of the record
about: |
  Dogwood promises troops if three others do. It looks into the copy of the record that its own node has.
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
  - {at: 6h, pledge: force, by: [alder, beech, cedar]}
  - {at: 1d, cut: [alder, dogwood]} # the others can still reach both
  - {at: 2d, unpledge: force, by: [beech, cedar]}
  - {at: 3d, pledge: force, by: dogwood, if: {pledged: {force: {by_at_least: 4}}}} # three others, and Dogwood
