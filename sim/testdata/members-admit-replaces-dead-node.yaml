# After the second crash, only Kyiv and Ankara run: a quorum of three voters, but not of four.
format: 2
capitals: [london, kyiv, minsk, {ankara: {founder: false}}]
procedure: {rule: majority, window: 5d}
script:
  - {at: day 1, crash: minsk}
  - {at: day 2, expel: minsk, by: everyone}
  - {at: day 3, admit: ankara, by: everyone}
  - {at: day 4, crash: london}
  - {at: day 5, propose: truce, terms: {buffer: 20 km}, by: [kyiv, ankara]}
expect:
  - {leader: [kyiv, ankara]}
  - {plan: truce, outcome: adopted, node: ankara}
