capitals:
  london: {rol: mediator} # error: capitals.london.rol: unknown key "rol"; a capital can have name, role, …
  paris: {role: mediater} # error: capitals.paris.role: "mediater" is not a known role; write belligerent, guarantor, mediator or observer; did you mean mediator?
  kyiv: {weights: [1]} # error: capitals.kyiv.weights: this must be a mapping such as {votes: 10}
  moscow: {weights: {votes: many, members: 3, people: -1}} # error: moscow.weights.votes: "many" is not a number & capitals.moscow.weights.members: members has a meaning of its own in rules; give the weight another name & capitals.moscow.weights.people: a weight must not be negative
  ankara: {role: observer, voter: true} # error: capitals.ankara.voter: an observer never votes in Raft; give it another role
  rome: mediator # error: capitals.rome: a capital must be a mapping, not "mediator"; possible keys: name
  tokyo: {voter: maybe} # error: capitals.tokyo.voter: this must be true or false, not "maybe"
  everyone: # error: capitals.everyone: the name everyone is taken by a capital, or has a meaning of its own in scenarios; choose another name
  "a *b": # error: capitals."a *b": a name must consist of letters
  -x: # error: capitals.-x: a name must consist of letters
  a..b: # error: capitals.a..b: a name must consist of letters
---
capitals: {} # error: capitals: no capital votes in Raft: add a capital
groups:
terms:
procedures:
plans:
---
capitals: {a: {role: observer}, b: {voter: false}} # error: capitals: no capital votes in Raft
groups:
terms:
procedures:
plans:
---
groups:
  parties: [kyiv, moscwo] # error: groups.parties[1]: there is no capital or group "moscwo"; write … did you mean moscow?
  london: [kyiv] # error: groups.london: the name london is taken by a capital, or
  everyone: [kyiv] # error: groups.everyone: the name everyone is taken by a capital, or has a meaning of its own in scenarios
  a: [b]
  b: [c]
  c: [a, kyiv] # error: groups.c[0]: a refers to itself: a > b > c > a
  e: [] # error: groups.e: name one capital or more
  d: {kyiv: } # error: groups.d: this must be a capital, a group or a list of them, not a mapping
  "": [kyiv] # error: groups."": a name must consist of letters
---
capitals:
  kyiv:
    policy:
      replies_in: soon # error: kyiv.policy.replies_in: "soon" is not a duration
      red_lines: [{force: nato}] # error: kyiv.policy.red_lines[0].force: force takes one of none, un, coalition, not "nato"
      needs: [{lenght: ">= 30d"}, {troops: ">= many"}, {force: ">= un"}] # error: needs[0].lenght: there is no term "lenght"; & "many" is not a number & capitals.kyiv.policy.needs[2].force: force is a choice, so it cannot be compared with < or >
      otherwise: maybe # error: policy.otherwise: "maybe" is not a known answer; write consent, object, abstain or silence
      concession: {boulware: 2} # error: capitals.kyiv.policy.concession.boulware: the exponent must be more than 0, below 1 for boulware
      joins: {forces: 5, troops: {when: -1, value: 500}} # error: joins.forces: there is no term "forces" & -1 is not allowed & in steps of 1000: 500 is between
      replies: 1d # error: policy.replies: unknown key "replies"; a policy can have 
    scores: {force: {nato: 3, un: much}, troops: {"> 40": }, truce: 5} # error: scores.force.nato: force takes one of & "much" is not a number & a value is missing here & this must be a mapping such as {un: 10, none: 0}
  moscow: {policy: angry, walk_away: 3} # error: moscow.policy: "angry" is not a known policy; write scripted, consent, & capitals.moscow.walk_away: walk_away is the lowest score that the capital accepts, so the capital also needs scores
  london: {scores: {force: {un: 1}}, policy: {concession: {boulware: 0.2, linear: true, initial: 2, over: 0h}}} # error: capitals.london.policy.concession: say how the capital concedes: write exactly one of boulware: 0.2, linear & initial must be from 0 to 1 & capitals.london.policy.concession.over: this must be more than 0
  paris: {scores: {force: {un: 1}}, policy: {concession: {conceder: 0.2}}} # error: capitals.paris.policy.concession.conceder: the exponent must be more than 0, below 1 for boulware, and above 1 for conceder
  rome: {scores: {force: {un: 1}}, policy: {concession: {exponent: 0}}} # error: the exponent must be more than 0
  oslo: {policy: {needs: [{}]}} # error: needs[0]: name a term and a value
  bern: {policy: {red_lines: [{force: []}, {force: {}}]}} # error: red_lines[0].force: list one value or more & capitals.bern.policy.red_lines[1].force.set: "set" is missing or empty: write true, if the plan
  lima: {policy: {concession: {linear: true}}} # error: capitals.lima.policy: with a concession, the capital accepts lower and lower scores
  prague:
    scores:
      troops:
        1000: 5
        1_000: 7 # error: prague.scores.troops.1_000: "1_000" is given twice, in two spellings; write it only once
        ">= 1000": 1
        ">=1_000": 1 # error: ">=1_000" is given twice
      truce: {maybe: 5, false: 1} # error: this must be true or false, not "maybe"
      length: {14d: 1, 336h: 2} # error: "336h" is given twice
      guards: {"london, paris": 1, london: 1, "paris, london": 2} # error: "paris, london" is given twice
  riga: {policy: [consent]} # error: riga.policy: a policy must be a mapping
