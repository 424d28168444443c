# A veto holder that vetoed 365 days and agreed to 10 is not bound for 365 days by an extension that it never asked for.
format: 2
capitals: {north: {}, isle: {}, south: {policy: {red_lines: [{length: "> 30d"}]}}}
terms: {length: {duration: [10d, 30d, 365d]}}
procedure: {rule: majority, veto: [south], window: 5d}
plans: {truce: {terms: {length: 365d}, lasts: length}}
expect:
  - {at: day 5, bound: south, to: truce}
  - {at: day 90, all: [{plan: truce, is: in-force}, {bound: south, to: truce}], not: true}
script:
  - {at: day 1, propose: truce, by: [north, isle]}
  - {at: day 2, amend: truce, set: {length: 10d}, by: [north, isle]}
  - {at: day 3, extend: truce, for: 355d, by: [north, isle]}
