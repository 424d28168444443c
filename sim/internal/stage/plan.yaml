scenario: stage
capitals: [london, paris, kyiv, moscow, washington]
terms: {air: {flag: true, title: No attacks from the air}}
procedures:
  talks:
    stages:
      - name: parties
        members: [london, paris, kyiv, moscow, washington]
        rule: {all: [{unanimous: true}, {no_objection_from: [london, paris, kyiv, moscow, washington]}]}
        window: 10d # it never ends, since the stage has no days
plans: {truce: {title: The truce, terms: {air: true}}}
script: [{at: 0h, propose: truce, by: london}]
