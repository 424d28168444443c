title: Draft the plan
teaches: how do you find a plan that all accept and that cannot be improved?
minutes: 40
courses: [negotiation]
edit: draft.yaml
change: Dogwood's draft and amendments
parts: [script, plans/truce/terms, plans/truce/lasts] # the file of release e324b4c0 had no "lasts"
steps: [{do: amend, by: dogwood}]

facts:
  - "Amber objects to v1 (automatic) · worth 60 points, below its walk-away of 65"
  - "Birch objects to v1 (automatic) · worth 10 points, below its walk-away of 55"
  - "Cedar objects to v1 (automatic) · worth 40 points, below its walk-away of 65"
  - "day 13: Deadline → “Dogwood's draft” v2 is REJECTED"

questions:
  - id: amber
    ask: How many points is the first draft worth to Amber?
    answer: "60"
    points: 2
    why: Amber gets 40 points for the foreign watch, 20 for the closed border, and none for the other two terms.
    feedback:
      "100": That is Amber's score for its ideal plan. Add only the points for the values in the first draft.
      "65": That is Amber's minimum. Add its points for the four values in the first draft.
      "*": "Add Amber's points for watch: foreign, prisoners: none, length: 30d and border: closed."
  - id: accepts
    ask: Which of the three capitals would accept the first draft?
    options:
      - {is: nobody, says: none of them}
      - {is: amber, says: only Amber}
      - {is: cedar, says: only Cedar}
    answer: nobody
    points: 2
    why: Amber has 60 points and needs 65. Birch has 10 and needs 55. Cedar has 40 and needs 65.
    feedback:
      amber: Amber gets 40 points for the watch and 20 for the border. That makes 60, but Amber needs 65.
      cedar: Cedar gets 20 points for the watch and 20 for the border. That makes 40, but Cedar needs 65.
  - id: free
    ask: Which single term of the first draft can you change so that all three capitals gain points?
    options:
      - {is: watch, says: "who monitors the truce"}
      - {is: prisoners, says: how many prisoners return}
      - {is: length, says: how long the truce lasts}
      - {is: border, says: "how far the border opens"}
    answer: length
    points: 4
    why: All three prefer a longer truce, and Cedar gains most. Start with this change, since it costs nobody anything.
    feedback:
      watch: The draft has the watch that Amber likes best. Any other watch costs Amber points.
      prisoners: Amber and Cedar gain, but Birch loses up to ten points.
      border: Birch gains, but Amber loses.

checks:
  - id: adopted
    text: All three accept the plan, and it is adopted
    points: 6
    expect: [{plan: truce, outcome: adopted}]
    mistakes:
      - {if: [{plan: truce, points: {amber: ">= 65", birch: ">= 55", cedar: ">= 65"}}], say: not-adopted}
      - {if: [{plan: truce, outcome: rejected}], say: below}
    say: not-adopted
  - id: best
    text: The plan is Pareto-efficient
    points: 6
    after: adopted
    expect: [{plan: truce, no_better_text: true}]
    say: unfinished

feedback:
  other-steps: >-
    This step is not allowed: {step}. Add only amendments by Dogwood. The other three vote automatically, according to their
    scores.
  below: >-
    {objectors} objected to version {version}. {reasons}
  unfinished: >-
    All three accept your plan, which is worth {points}. But another deal is worth {better}, so somebody can gain without
    anybody losing. You may have to change several terms at once.
  not-adopted: >-
    The outcome is “{outcome}”. {because}

hints:
  - "Make a table with a row for each value of each term, and a column for each of the three capitals."
  - Start with the change that all of them like. Then find out what each of them wants most, and how much it costs the others.
  - "Amber wants the prisoners back, and this costs Birch little. Birch wants a border that is at least partly open. Then compare the watches."

wrong:
  - {name: best-of-all, answers: {amber: "100"}, feedback: amber=100}
  - {name: walk-away, answers: {amber: "65"}, feedback: amber=65}
  - {name: another-sum, answers: {amber: "45"}, feedback: amber=45}
  - {name: amber-accepts, answers: {accepts: amber}, feedback: accepts=amber}
  - {name: watch-is-free, answers: {free: watch}, feedback: free=watch}
  - {name: prisoners-are-free, answers: {free: prisoners}, feedback: free=prisoners}
  - {name: two-only, feedback: below}
  - {name: split-the-difference, feedback: below, note: 1}
  - {name: all-accept, feedback: unfinished, note: 3}
  - {name: made-to-consent, feedback: other-steps}
  - {name: too-slow, feedback: not-adopted}
