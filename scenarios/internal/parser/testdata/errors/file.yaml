scenario: Case One # error: scenario: invalid name "Case One"
titel: x # error: titel: unknown key "titel" in a scenario (available: scenario, title
start: yesterday # error: start: invalid date "yesterday"; use a date
horizon: 5 # error: horizon: 5 has no unit; use 5min, 5h or 5d
seed: any # error: seed: "any" is not a whole number
sources: [[a]] # error: sources[0]: expected a single value, got a list
---
seed: 99999999999999999999 # error: seed: "99999999999999999999" has too many digits
scenario: case
scenario: again # error: duplicate key "scenario" (first defined on line 2)
horizon: 0h # error: horizon: expected a positive duration
start: 2025-13-01 # error: start: invalid date "2025-13-01": that day does not exist
---
scenario: # error: scenario: "scenario" is missing or empty; expected the scenario id
title: [a] # error: title: expected a single value, got a list
capitals: # error: capitals: "capitals" is missing or empty; expected the parties
plans:
procedures:
terms:
groups:
---
scenario: case
capitals: [{name: Kyiv}] # error: expected a capital id; to configure capitals, use a mapping such as {kyiv: {role: belligerent}, paris: {}}
plans:
procedures:
terms:
groups:
---
about: *nothing # error: *nothing refers to nothing: no value named &nothing ends before it
sources: &x [a]
---
about: !mine x # error: unsupported YAML tag "!mine"; quote values that start with !
---
plans:
  <<: [1] # error: the value of <<: must be an alias of a mapping, or a list of such aliases, not a single value
---
title: &t x
plans: {*t : x} # error: plans.x: a plan must be a mapping, not "x" (available keys: title, procedure, terms, starts, requires, lasts
---
sources: &a [*a] # error: unknown alias *a: no anchor &a is defined before it
---
start: 2025-03-02T15:00:00Z
script:
  - {at: 2025-03-01T00:00:00Z, say: x, by: kyiv} # error: script[0].at: 2025-03-01T00:00:00Z is before the scenario starts (2025-03-02T15:00:00Z)
  - {at: 31d, say: x, by: kyiv} # error: script[1].at: this time is 31d after the start, beyond the run's horizon (30d); use an earlier
  - {at: -1h, say: x, by: kyiv} # error: script[2].at: invalid duration "-1h": cannot be negative
  - {at: 2d..1d, say: x, by: kyiv} # error: script[3].at: invalid range: 2d is greater than 1d
  - {at: 1d..x, say: x, by: kyiv} # error: script[4].at: invalid duration "x"; use a value
  - {at: x..1d, say: x, by: kyiv} # error: script[5].at: invalid duration "x"; use a value
  - {at: [1d], say: x, by: kyiv} # error: script[6].at: expected a single value, got a list
  - {at: , say: x, by: kyiv} # error: script[7].at: missing value
  - {at: 2025-3-55, say: x, by: kyiv} # error: script[8].at: invalid date "2025-3-55": that day does not exist
format: 1
---
script: {at: 0h} # error: script: the script must be a list of steps such as - {at: 6h, consent: truce, by: kyiv}, not a mapping
