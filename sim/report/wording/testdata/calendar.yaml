scenario: calendar
title: Duties of several, periods, requests for more time, and votes in groups
zone: "+03:00"
start: 2025-03-01
horizon: 2025-04-30
capitals: {north: , south: , isle: , lake: , hill: }
groups: {both: [north, south], shore: [south, isle, lake, hill]}
procedures:
  signing: {stages: [{members: [north, south, isle], rule: {consent_of: both}}]}
  assembly: {stages: [{rule: {all: [{share: "> 1/2", of: present, among: shore}, {yes: 1, among: both}]}, window: 1d}]}
plans:
  truce:
    title: The truce
    procedure: signing
    lasts: 6mo
    extended_by: {members: [north, south, isle], rule: {consensus: true}, silence: consent}
    steps:
      guns: {title: Guns are pulled back, by: [north, south, isle], within: 5d}
      maps: {title: Maps are handed over, by: north, after: 3mo, within: 1d}
      aid: {title: Aid is let in, by: both, every: 1w}
  motion: {title: The motion, procedure: assembly}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 0h, consent: truce, by: south}
  - {at: 1d, do: guns, by: north}
  - {at: 1d, do: aid, by: north}
  - {at: 6d, extend: guns, for: 2025-03-20, by: [north, south, isle]}
  - {at: 22d, extend: guns, for: 2mo, by: south}
  - {at: 23d, report: shots, of: truce, against: south, by: north}
  - {at: 23d, object: shots, by: south}
  - {at: 24d, extend: truce, for: 1y, by: north}
  - {at: 24d, extend: truce, for: 2025-10-01, by: south}
  - {at: 25d, propose: motion, by: isle}
  - {at: 25d, abstain: motion, by: lake}
