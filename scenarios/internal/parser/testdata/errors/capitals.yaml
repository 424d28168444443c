capitals:
  london: {rol: mediator} # error: capitals.london.rol: unknown key "rol" in a capital (available: name, role
  paris: {role: mediater} # error: capitals.paris.role: unknown role "mediater" (available: belligerent, guarantor, mediator, observer); did you mean "mediator"?
  kyiv: {weights: [1]} # error: capitals.kyiv.weights: expected a mapping such as {votes: 10}
  moscow: {weights: {votes: many, members: 3, people: -1}} # error: moscow.weights.votes: "many" is not a number & capitals.moscow.weights.members: "members" is a reserved word in rules; rename the weight & capitals.moscow.weights.people: a weight must not be negative
  ankara: {role: observer, voter: true} # error: capitals.ankara.voter: an observer cannot be a Raft voter; change its role
  rome: mediator # error: capitals.rome: a capital must be a mapping, not "mediator" (available keys: name
  tokyo: {voter: maybe} # error: capitals.tokyo.voter: expected true or false, got "maybe"
  everyone: # error: capitals.everyone: the name "everyone" is reserved or already used by a capital; choose a different name
  "a *b": # error: capitals."a *b": invalid name "a *b"; use at most 64 characters: letters
  -x: # error: capitals.-x: invalid name "-x"; use at most 64 characters: letters
  a..b: # error: capitals.a..b: invalid name "a..b"; use at most 64 characters: letters
---
capitals: {} # error: capitals: no Raft voters; add a capital
groups:
terms:
procedures:
plans:
---
capitals: {a: {role: observer}, b: {voter: false}} # error: no Raft voters; add a capital that is not an observer and does not have "voter: false"
groups:
terms:
procedures:
plans:
---
groups:
  parties: [kyiv, moscwo] # error: groups.parties[1]: unknown capital or group "moscwo" (available: … did you mean "moscow"?
  london: [kyiv] # error: groups.london: the name "london" is reserved or already used by a capital; choose
  everyone: [kyiv] # error: groups.everyone: the name "everyone" is reserved or already used by a capital; choose a different
  a: [b]
  b: [c]
  c: [a, kyiv] # error: groups.c[0]: a refers to itself: a > b > c > a
  e: [] # error: groups.e: expected at least one capital
  d: {kyiv: } # error: groups.d: expected a capital, a group or a list of them, got a mapping
  "": [kyiv] # error: groups."": invalid name ""
---
capitals:
  kyiv:
    policy:
      replies_in: soon # error: capitals.kyiv.policy.replies_in: invalid duration "soon"; use a value
      red_lines: [{force: nato}] # error: kyiv.policy.red_lines[0].force: force must be one of none, un, coalition, not "nato"
      needs: [{lenght: ">= 30d"}, {troops: ">= many"}, {force: ">= un"}] # error: capitals.kyiv.policy.needs[0].lenght: unknown term "lenght" & "many" is not a number & capitals.kyiv.policy.needs[2].force: term "force" is a choice and cannot be compared with < or >
      otherwise: maybe # error: capitals.kyiv.policy.otherwise: unknown vote "maybe" (available: consent, object, abstain, silence)
      concession: {boulware: 2} # error: capitals.kyiv.policy.concession.boulware: the exponent must be positive: below 1 for "boulware"
      joins: {forces: 5, troops: {when: -1, value: 500}} # error: capitals.kyiv.policy.joins.forces: unknown term "forces" & -1 is out of range; expected & in steps of 1000, so it cannot be 500
      replies: 1d # error: capitals.kyiv.policy.replies: unknown key "replies" in a policy (available:
    scores: {force: {nato: 3, un: much}, troops: {"> 40": }, truce: 5} # error: scores.force.nato: force must be one of & "much" is not a number & 40": missing value & expected a mapping such as {un: 10, none: 0}
  moscow: {policy: angry, walk_away: 3} # error: capitals.moscow.policy: unknown policy "angry" (available: scripted, consent & capitals.moscow.walk_away: "walk_away" requires "scores"; add scores for this capital, or remove "walk_away"
  london: {scores: {force: {un: 1}}, policy: {concession: {boulware: 0.2, linear: true, initial: 2, over: 0h}}} # error: capitals.london.policy.concession: a concession needs exactly one strategy, such as "boulware: 0.2", "linear: & "initial" must be between 0 and 1 & capitals.london.policy.concession.over: expected a positive duration
  paris: {scores: {force: {un: 1}}, policy: {concession: {conceder: 0.2}}} # error: capitals.paris.policy.concession.conceder: the exponent must be positive: below 1 for "boulware", and above 1 for "conceder"
  rome: {scores: {force: {un: 1}}, policy: {concession: {exponent: 0}}} # error: the exponent must be positive:
  oslo: {policy: {needs: [{}]}} # error: capitals.oslo.policy.needs[0]: expected a term and a value
  bern: {policy: {red_lines: [{force: []}, {force: {}}]}} # error: capitals.bern.policy.red_lines[0].force: expected at least one value & capitals.bern.policy.red_lines[1].force: missing value
  lima: {policy: {concession: {linear: true}}} # error: capitals.lima.policy: "concession" requires "scores"; add scores for this capital, or remove "concession"
  prague:
    scores:
      troops:
        1000: 5
        1_000: 7 # error: capitals.prague.scores.troops.1_000: duplicate value "1_000" (spelled two ways); list it only once
        ">= 1000": 1
        ">=1_000": 1 # error: duplicate value ">=1_000" (spelled
      truce: {maybe: 5, false: 1} # error: expected true or false, got "maybe"
      length: {14d: 1, 336h: 2} # error: duplicate value "336h" (spelled
      guards: {"london, paris": 1, london: 1, "paris, london": 2} # error: "paris, london" (spelled
  riga: {policy: [consent]} # error: riga.policy: a policy must be a mapping
