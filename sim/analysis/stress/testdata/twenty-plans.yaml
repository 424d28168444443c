format: 2
title: 20 plans, 0 crashes of the leader
capitals: [north, south, isle, lake, hill]
procedure: {rule: majority, veto: [lake, hill], window: 3d}
script:
  - {at: day 1, propose: plan-1, terms: {text-1: draft}, by: north}
  - {at: day 2, consent: plan-1, by: [south, isle, lake, hill]}
  - {at: day 4, propose: plan-2, terms: {text-2: draft}, by: south}
  - {at: day 5, consent: plan-2, by: [north, isle, hill]}
  - {at: day 6, veto: plan-2, citing: text-2, by: lake}
  - {at: day 7, propose: plan-3, terms: {text-3: draft}, by: isle}
  - {at: day 8, consent: plan-3, by: [north, south, lake, hill]}
  - {at: day 10, propose: plan-4, terms: {text-4: draft}, by: north}
  - {at: day 11, consent: plan-4, by: [south, isle, lake, hill]}
  - {at: day 13, propose: plan-5, terms: {text-5: draft}, by: south}
  - {at: day 14, consent: plan-5, by: [north, isle, lake, hill]}
  - {at: day 16, propose: plan-6, terms: {text-6: draft}, by: isle}
  - {at: day 17, consent: plan-6, by: [north, south, lake, hill]}
  - {at: day 19, propose: plan-7, terms: {text-7: draft}, by: north}
  - {at: day 20, consent: plan-7, by: [south, isle, hill]}
  - {at: day 21, veto: plan-7, citing: text-7, by: lake}
  - {at: day 22, propose: plan-8, terms: {text-8: draft}, by: south}
  - {at: day 23, consent: plan-8, by: [north, isle, lake, hill]}
  - {at: day 25, propose: plan-9, terms: {text-9: draft}, by: isle}
  - {at: day 26, consent: plan-9, by: [north, south, lake]}
  - {at: day 27, veto: plan-9, citing: text-9, by: hill}
  - {at: day 28, propose: plan-10, terms: {text-10: draft}, by: north}
  - {at: day 29, consent: plan-10, by: [south, isle, lake, hill]}
  - {at: day 31, propose: plan-11, terms: {text-11: draft}, by: south}
  - {at: day 32, consent: plan-11, by: [north, isle, hill]}
  - {at: day 33, veto: plan-11, citing: text-11, by: lake}
  - {at: day 34, propose: plan-12, terms: {text-12: draft}, by: isle}
  - {at: day 35, consent: plan-12, by: [north, south, lake, hill]}
  - {at: day 37, propose: plan-13, terms: {text-13: draft}, by: north}
  - {at: day 38, consent: plan-13, by: [south, isle, lake, hill]}
  - {at: day 40, propose: plan-14, terms: {text-14: draft}, by: south}
  - {at: day 41, consent: plan-14, by: [north, isle, hill]}
  - {at: day 42, veto: plan-14, citing: text-14, by: lake}
  - {at: day 43, propose: plan-15, terms: {text-15: draft}, by: isle}
  - {at: day 44, object: plan-15, by: [north, south, lake, hill]}
  - {at: day 46, propose: plan-16, terms: {text-16: draft}, by: north}
  - {at: day 47, consent: plan-16, by: [south, isle, lake, hill]}
  - {at: day 49, propose: plan-17, terms: {text-17: draft}, by: south}
  - {at: day 50, consent: plan-17, by: [north, isle, lake, hill]}
  - {at: day 52, propose: plan-18, terms: {text-18: draft}, by: isle}
  - {at: day 53, consent: plan-18, by: [north, south, lake, hill]}
  - {at: day 55, propose: plan-19, terms: {text-19: draft}, by: north}
  - {at: day 56, object: plan-19, by: [south, isle, lake, hill]}
  - {at: day 58, propose: plan-20, terms: {text-20: draft}, by: south}
  - {at: day 59, consent: plan-20, by: [north, isle, lake, hill]}
