capitals:
  north:
    name: North
    policy:
      red_lines: [{first: a}, {first: b, second: a}]
      unsure: {red_lines: [{zone: "> 20"}], needs: {third: [a, c]}}
  south:
    name: South
    scores: {second: {a: 0, b: 20}}
    walk_away: 10
    policy: {red_lines: {zone: "< 5"}, needs: {amnesty: true}, accepts: [{first: b, second: b}]}
  isle: {name: Isle, role: mediator}
terms:
  first: {title: 1. Monitors, choice: {a: UN, b: OSCE}}
  second: {title: 2. Crossing, choice: {a: 1-2, b: 3-4}, wording: "{value} lanes"}
  third: {title: 3. Revenue, choice: {a: 50%, b: 2/3, c: Total}}
  zone: {title: 4. Zone, quantity: 0..30, step: 1, unit: km}
  amnesty: {title: 5. Amnesty, flag: true}
plans:
  truce: {title: Draft A, terms: {first: a, second: b, third: a, zone: 5, amnesty: true}}
  memo: {title: Memo, based_on: truce, terms: {second: a, zone: 25}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 0h, propose: memo, by: south}
