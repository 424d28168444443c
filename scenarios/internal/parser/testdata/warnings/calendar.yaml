plans:
  peace:
    terms: {truce: true, force: un, troops: 1000, length: 14d, guards: [london]} # the duration is a deadline, so the plan needs no "lasts"
    steps:
      guns: {by: parties, within: length}
      maps: {by: kyiv}
      mines: {by: kyiv, after: 2025-01-09, within: 2025-01-08} # warning: the obligation would be overdue immediately
script:
  - {at: 0h, propose: peace, by: london}
  - {at: 9d, extend: guns, for: 2025-01-05, by: kyiv} # warning: the new deadline will already have passed; set "for" to a later date
  - {at: 1d, extend: mines, for: 2025-01-07, by: kyiv} # warning: a deadline can only be postponed; set "for" to a later
  - {at: 9d, extend: maps, for: 3d, by: kyiv} # warning: maps has no deadline to extend; add
---
terms:
  length: {duration: [30d, 1mo]} # warning: 1mo and 30d count as the same duration
  delay: {duration: any}
plans:
  peace:
    terms: {length: 1mo}
    lasts: length
    steps: {guns: {by: kyiv, after: delay}} # warning: the plan does not set "delay", so the obligation has no delay
script: [{at: 0h, propose: peace, by: london}]
