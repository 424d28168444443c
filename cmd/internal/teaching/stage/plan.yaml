# CAPITALS stands for those of a stage.
scenario: stage
capitals: [CAPITALS]
terms: {buffer: {choice: [20 km, 10 km, 30 km, 15 km, 25 km, 5 km, 35 km]}} # amendments take these in turn
procedures:
  talks:
    stages:
      - name: parties
        members: [CAPITALS]
        rule: {all: [{unanimous: true}, {no_objection_from: [CAPITALS]}]}
        window: 10d # it never ends, since the stage has no days
plans: {truce: {title: The truce, terms: {buffer: 20 km}}}
script: [{at: 0h, propose: truce, by: london}]
format: 1
