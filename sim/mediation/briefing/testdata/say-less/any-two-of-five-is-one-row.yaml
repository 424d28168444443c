# want: | Any two of Ash, Elm, Fir, Oak and Yew · the voting rule does not need all of them | **Five groups** |
scenario: s
capitals:
  state: {policy: {red_lines: [{who: all}]}}
  ash: {policy: {red_lines: [{who: some}]}}
  elm: {policy: {red_lines: [{who: some}]}}
  fir: {policy: {red_lines: [{who: some}]}}
  oak: {policy: {red_lines: [{who: some}]}}
  yew: {policy: {red_lines: [{who: some}]}}
terms:
  who: {title: Who may sign, choice: {some: Five groups, all: Every group}}
procedures:
  signing: {stages: [{members: [state, ash, elm, fir, oak, yew], window: 5d, rule: {all: [{consent_of: state}, {yes: 2, among: [ash, elm, fir, oak, yew]}]}}]}
plans: {a: {terms: {who: some}}}
script: [{at: 0h, propose: a, by: state}]
