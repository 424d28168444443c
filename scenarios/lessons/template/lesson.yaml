# The page for teachers (docs/teachers/writing.md) explains every key.
title: Both must say yes
minutes: 10

edit: talks.yaml # the scenario in start/ and solution/
change: the script, by adding answers of North and South # what students may change, in words
parts: [script] # the same for the check
steps: [{do: [consent, object, abstain], by: [north, south]}] # leave this out to allow all steps

questions: # students answer these before they play
  - id: outcome
    ask: Suppose that talks.yaml runs as it is. What is the outcome of the truce?
    options:
      - {is: adopted, says: nobody is against it}
      - {is: lapsed, says: "the time ends, and a consent is missing"}
    answer: lapsed
    points: 4
    why: The rule needs the consent of both, and silence is no consent.
    feedback:
      adopted: Nobody is against it. But who is for it?

checks: # each is scored by itself; with "after: adopted", a check counts only if that one holds
  - id: adopted
    text: The truce is adopted
    points: 4
    expect: [{plan: truce, outcome: adopted}]
    mistakes:
      - {if: [{refused: consent}], say: "On {day} the consent of {by} was refused: {reason}."}
    say: The truce is {outcome}. {because}
  - id: in-time
    text: It is also adopted if the node of South fails on day 4
    points: 2
    runs: [{add: [{at: day 4, crash: south}]}]
    expect: [{plan: truce, outcome: adopted}]
    say: If the node of South fails on day 4, the truce is {outcome}. Let South answer earlier.

hints:
  - Whose consent does the rule need?
  - "Add a step such as {at: day 2, consent: truce, by: north}."

wrong: # optional: folders in wrong/ with answers that must fail
  - {name: one-party}
