plans:
  peace:
    title: Draft #2 of the truce # warning: # starts a comment, so title is read as "Draft"
    terms: {truce: true, force: un, troops: 1000, length: 14d, guards: [london]}
    lasts: length
    starts: 6m # warning: "m" means minutes … use 6min if that is intended, or 6mo for months
    notice: 90min
about: >
  Two states talk about these
  terms: a truce, a force, and its troops.
title: "see C:\new" # warning: a backslash in double quotes starts an escape sequence
script:
  - {at: 30m, propose: peace, by: kyiv, saying: Here it is consents: false} # warning: "consents:" is read as part of the value of saying
  - at: 1d
    consent: peace
    by: moscow
    saying: |
      We agree
      - {at: 5d, denounce: peace, by: moscow} # warning: this line looks like a step … the value of saying
format: 1
---
terms:
  troops: {quantity: 0..10000}
  rate: {quantity: 0..10}
  size: {choice: [1,500, 2,750]} # warning: 1,500 is split at the comma, giving a list of 4 items
  zone: {choice: [100,200,300]}
plans:
  peace:
    terms: {rate: 2.125, size: 750, zone: 100,
      troops: 5.000} # warning: the dot in 5.000 is read as a decimal point; use 5 if that is intended, or 5000
about: >
  Two states talk.
  groups: [a, b] # warning: this line looks like the key groups
script: [{at: 0h, propose: peace, by: kyiv}]
format: 1
---
capitals:
  Kyiv: {weights: {people: 1.4 billion}}
  kyiv: # warning: "Kyiv" and "kyiv" differ only in case
groups:
terms:
  line: {choice: {old: The old line, new}} # warning: a comma ends the title, so "new" is read as another option
procedures: {way: {stages: [{rule: unanimous}]}}
plans: {peace: {terms: {line: old}}}
script:
  - {at: 0h, propose: peace, by: kyiv}
  - {at: 1d, report: mines, of: peace, against: Kyiv, by: kyiv} # warning: "mines" is not a plan or term, so it is read as the text of the accusation; did you mean "line"?
format: 1
