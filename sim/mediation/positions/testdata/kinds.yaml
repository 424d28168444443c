capitals:
  north:
    name: North
    scores: {pause: {7d: 3}, gas: {">= 0": 1, ">= 2.5": 4}}
    policy: {red_lines: [{gas: "> 7.5"}, {gas: "> 5", pause: 7d}], accepts: {troops: 2}}
  south:
    name: South
    policy: {red_lines: [{gas: "< 2.5"}], needs: {pause: 30d}}
  isle: {name: Isle, role: mediator}
terms:
  pause: {title: Pause, duration: [7d, 30d]}
  gas: {title: Gas, quantity: 0..10, unit: bcm}
  troops: {title: Troops, quantity: 1..3, step: 1}
  guarantors: {title: Guarantors, set: [north, isle]}
  seat: {title: Session, duration: [1d]}
plans:
  ideas: {title: Our ideas, working: true, terms: {pause: 7d, gas: 3, troops: 2, guarantors: [isle], seat: 1d}}
  offer: {title: Offer, terms: {pause: 30d, guarantors: [north, isle]}}
script:
  - {at: 0h, propose: ideas, by: isle}
  - {at: 0h, propose: offer, by: north}
