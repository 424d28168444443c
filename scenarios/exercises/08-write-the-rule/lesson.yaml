title: Write the rule
teaches: how to turn the sentences of a treaty into an exact rule
minutes: 40
courses: [negotiation]
edit: union.yaml
change: the rule named council
parts: [rules]

facts:
  - "day 1: Cedar objects to v1 → all members have voted; “The first act” v1 is ADOPTED"

questions:
  - id: two-large
    ask: Amber and Cedar object, and the other seven consent. Is the act adopted under the treaty?
    options: &yesno
      - {is: "yes", says: it is adopted}
      - {is: "no", says: it is not adopted}
    answer: "yes"
    points: 2
    why: The seven have only 60 % of the population, but two members are too few to block an act.
    feedback:
      "no": >-
        The seven have only 60 % of the population, which is less than 65 %. But how many members does it take to block an act?
  - id: three-small
    ask: Elm, Fern and Gorse object, and the other six consent. Is the act adopted under the treaty?
    options: *yesno
    answer: "yes"
    points: 2
    why: Six of nine are 67 % of the members, and they have 77 % of the population. Both thresholds are met.
    feedback:
      "no": Three objections are necessary to block an act, but not always sufficient. Do the other six meet both thresholds?
  - id: five
    ask: Amber, Birch, Elm, Fern and Iris consent, and the other four object. Is the act adopted under the treaty?
    options: *yesno
    answer: "yes"
    points: 4
    why: Five of nine are 55.6 % of the members, and they have exactly 65 % of the population. Both thresholds are just met.
    feedback:
      "no": >-
        Five of nine are 55.6 % of the members, and these five have exactly 65 % of the population. The treaty says "at least".

checks:
  - {id: votes, text: The six votes in the file have the right outcome, points: 4}
  - {id: all, after: votes, text: All other possible votes have the right outcome too, points: 8}

feedback:
  vote-wrong: >-
    In the {plan} vote, {consent} consented. That is {n} of nine members, with {share} % of the population. Under the treaty the
    act is {want}, but your rule gives “{outcome}”.
  other-wrong: >-
    Your rule is right for {right} of the {all} possible votes. It gets this one wrong: {consent} consented. That is {n} of nine
    members, with {share} % of the population. All others objected. Under the treaty the act is {want}, but your rule
    gives “{got}”. {why}
  not-heads: >-
    Your rule names members, but the treaty only counts members and population. Write it with shares and numbers.

hints:
  - The treaty has two ways to adopt an act. Write a rule for each.
  - The first way needs two shares at once, so use all. For the second way, how many members may object at most?
  - "The rule has the form {any: [{all: [RULE, RULE]}, {all_but: 2}]}."

wrong:
  - {name: two-cannot-but-do, answers: {two-large: "no"}, feedback: two-large=no}
  - {name: three-always-block, answers: {three-small: "no"}, feedback: three-small=no}
  - {name: five-are-too-few, answers: {five: "no"}, feedback: five=no}
  - {name: heads-only, feedback: vote-wrong}
  - {name: no-third-clause, feedback: vote-wrong, note: 1}
  - {name: all-but-three, feedback: vote-wrong}
  - {name: sixty-per-cent, feedback: other-wrong, note: 3}
  - {name: more-than, feedback: other-wrong, note: 2}
  - {name: named, feedback: not-heads}
