title: Nothing is agreed until everything is agreed
teaches: how can a capital get both of two plans, or neither?
minutes: 30
courses: [negotiation]
edit: linked.yaml
change: Kyiv's two consents
parts: [script]
steps: [{do: consent, by: kyiv}]

facts:
  - "day 2: Kyiv consents to “An exchange of prisoners”"
  - "Moscow consents to “An exchange of prisoners” v1 (automatic) → “An exchange of prisoners” v1 is ADOPTED"
  - "“A truce in the air” v1 is REJECTED"

questions:
  - id: alone
    ask: If linked.yaml runs unchanged, what is the outcome of the exchange?
    options:
      - {is: adopted, says: "it gets both consents"}
      - {is: lapsed, says: "the deadline passes without a decision"}
      - {is: rejected, says: "it is voted down"}
    answer: adopted
    points: 2
    why: Kyiv's consents have no conditions, so each plan is decided on its own.
    feedback:
      "*": >-
        Kyiv wants both plans or neither, but only what it does in the script counts. Does its consent to the exchange mention
        the truce?
  - id: circle
    ask: >-
      A harbour needs the consents of Rome and Oslo. Rome consents on condition that Oslo does, and Oslo on condition that Rome
      does. What is the state of the plan then?
    options:
      - {is: adopted, says: "both consents count"}
      - {is: open, says: "each waits for the other"}
      - {is: refused, says: "the circular conditions are an error"}
    answer: adopted
    points: 4
    why: Parley starts by assuming that both consents count. Both conditions are then true, so neither consent is set aside.
    feedback:
      open: Start by assuming that both consents count. Is either condition false then?
      refused: Conditions may refer to each other. Assume that both consents count, and check each condition.
  - id: vetoed
    ask: >-
      Now suppose that Oslo consents to the harbour without a condition. Rome consents on condition that the road is adopted,
      but the road is voted down. What is the final outcome of the harbour?
    options:
      - {is: adopted, says: "it gets both consents"}
      - {is: lapsed, says: "the deadline passes without a decision"}
      - {is: rejected, says: "it is voted down too"}
    answer: lapsed
    points: 2
    why: Rome's consent is set aside, but that does not turn it into a no. The plan stays open until its deadline.
    feedback:
      adopted: Rome's consent counts only if the road is adopted, and the road failed.
      rejected: Rome's consent is set aside. But has anybody said no to the harbour?

checks:
  - id: together
    text: If Moscow accepts both plans, both are adopted
    points: 4
    runs: [{set: {capitals/moscow/policy/red_lines: []}}]
    expect: [{plan: exchange, outcome: adopted}, {plan: truce, outcome: adopted}]
    mistakes: [{if: [{recorded: consent, by: kyiv, not: true}], step: {when: true}, say: deadlock}]
    say: not-both
  - id: no-truce
    after: together
    text: If Moscow says no to the truce, neither is adopted
    points: 4
    expect: [{plan: exchange, outcome: adopted, not: true}]
    mistakes: [{step: {plan: exchange, if: true}, say: own-plan}]
    say: exchange-alone
  - id: no-exchange
    after: together
    text: If Moscow says no to the exchange, neither is adopted
    points: 4
    runs: [{set: {capitals/moscow/policy/red_lines: [{prisoners: ">= 1"}]}}]
    expect: [{plan: truce, outcome: adopted, not: true}]
    say: truce-alone

feedback:
  other-steps: >-
    This step is not allowed: {step}. Change only Kyiv's two consents. Keep the proposals, and let Moscow vote automatically.
  deadlock: >-
    Moscow accepted both plans, but no consent from Kyiv was recorded. Your script uses "when", which holds a step back until
    its condition is true. With "if", the consent is sent immediately, together with its condition.
  not-both: >-
    Moscow accepted both plans, but the outcome of the {plan} is “{outcome}”. {because}
  exchange-alone: >-
    On {day} the exchange was adopted, although Moscow says no to the truce. Kyiv's consent to the exchange must count only if
    the truce is adopted.
  own-plan: >-
    On {day} the exchange was adopted without the truce. You gave Kyiv's consent to the exchange a condition, but it did not
    prevent this. It must ask whether the truce is adopted.
  truce-alone: >-
    On {day} the truce was adopted, although Moscow says no to the exchange. Kyiv's consent to the truce must count only if the
    exchange is adopted.

hints:
  - Run the file. Which plan does Kyiv end up with, and what should its consent have depended on?
  - Moscow may say no to either plan. Does one condition protect Kyiv in both cases?
  - "Add if: {plan: truce, is: adopted} to the consent to the exchange. Then do the reverse for the truce."

wrong:
  - {name: together-by-itself, answers: {alone: lapsed}, feedback: alone=lapsed}
  - {name: circle-waits, answers: {circle: open}, feedback: circle=open, note: 1}
  - {name: circle-contradicts, answers: {circle: refused}, feedback: circle=refused}
  - {name: condition-ignored, answers: {vetoed: adopted}, feedback: vetoed=adopted}
  - {name: condition-objects, answers: {vetoed: rejected}, feedback: vetoed=rejected, note: 3}
  - {name: unconditional, feedback: exchange-alone}
  - {name: if-moscow-consents, feedback: own-plan, note: 2}
  - {name: one-way, feedback: truce-alone, note: 4}
  - {name: waits-for-each-other, feedback: deadlock}
  - {name: no-consent-to-the-truce, feedback: not-both}
  - {name: moscow-scripted, feedback: other-steps}
