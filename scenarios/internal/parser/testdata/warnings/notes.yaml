# A policy with only "accepts" or "unsure" makes its capital consent to any plan.
capitals:
  north: {policy: {accepts: [{buffer: 10}]}} # warning: capitals.north.policy: north will consent to any plan … "red_lines" … "otherwise: silence" … "otherwise: consent"
  south: {policy: {unsure: {}}} # warning: capitals.south.policy: south will consent to any plan
  east: {policy: {accepts: [{buffer: 10}], otherwise: consent}}
  west: {policy: {accepts: [{buffer: 10}], otherwise: silence}}
  isle: {policy: {accepts: [{buffer: 10}], red_lines: [{buffer: 30}]}}
  cape: {policy: {accepts: any}}
  bay: {policy: {unsure: {red_lines: [{buffer: 30}]}}}
  hill: {policy: {unsure: {scores: true}}, scores: {buffer: {10: 2, 20: 1}}}
  vale: {policy: {}}
terms: {buffer: {quantity: 10..30, step: 10}}
groups: {}
procedures: {way: {stages: [{rule: {yes: 2}}]}}
plans: {truce: {terms: {buffer: 20}}}
script: [{at: 0h, propose: truce, by: vale}]
