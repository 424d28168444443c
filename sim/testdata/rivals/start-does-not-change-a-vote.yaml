# Plans that pass together are counted on the same consents, even if the first agreement has a requirement.
format: 2
capitals: [a, b, c, d, e]
procedure: {rule: majority, window: 5d}
plans:
  small: {terms: {x: 1}}
  package: {terms: {x: 2, y: 2}, rival_of: [small, big]}
  big: {terms: {y: 1}, requires: {plan: small, is: adopted}}
script:
  - {propose: small, by: a}
  - {propose: package, by: a}
  - {propose: big, by: a}
  - {consent: small, by: [b, c], if: {all: [{plan: package, is: open}, {consented: [e], to: package}]}}
  - {consent: big, by: [b, c, d, e], if: {consented: [e], to: package}}
  - {consent: package, by: [b, c], if: {consented: [e], to: package}}
  - {consent: package, by: e}
expect: [{plan: big, outcome: adopted}, {plan: small, outcome: adopted}, {plan: package, outcome: withdrawn}]
