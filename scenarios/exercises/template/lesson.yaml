# The comments in this file describe every key. To test your changes, run
# "parley lesson check" in this directory.

# Students see the title and the estimated time first.
title: Both must say yes
minutes: 10 # optional

# The scenario that students edit, in start/ and solution/.
edit: talks.yaml

# Optional, for an exercise about nodes: the time that its questions are about.
# After the prediction, the editor shows the nodes at this time, just after any
# faults that happen then.
# moment: 6d

# What students may change. If they change anything else, they are told
# "In this exercise you may only change ...", followed by these words.
change: the script, by adding votes from North and South

# The same restriction, in the form that Parley enforces. List any of:
#   script, plans, terms, machines, start, zone, horizon, deals, answers_wait
#   procedure or procedures  includes the named rules
#   rules                    only the named rules
#   capitals                 includes the groups
#   policies                 includes the score sheets
#   a path to one value      such as plans/truce/terms or
#                            procedures/talks/stages/0/window (lists start at 0)
# Students can always change titles, names and other wording. They can also
# change "seed" and "expect", because each check supplies its own.
parts: [script]

# Optional, if "parts" includes script: the steps that students may add, change
# or remove. Omit it to allow all steps. Each entry can have:
#   do            the moves or faults
#   by, at, plan  the capitals, time (as in a scenario, such as day 2) and plan
#   if, when      true or false: whether the step has that kind of condition
#   most          the maximum number of such steps; faults of the same kind at
#                 the same time count as one
# For example: [{do: amend, by: harbour, most: 2}]
# Scripts are compared by their effect on each capital, node and link, so "for"
# is equivalent to the heal or restart that ends the fault, one line can be
# split into two, and a partition is equivalent to the links that it cuts.
steps: [{do: [consent, object, abstain], by: [north, south]}]

# One or more predictions, which students make before they run the scenario.
#   id, ask   a unique word, and the question
#   options   the choices: "is" is one word, and "says" explains it. Without
#             options, students enter a whole number.
#   answer    the correct answer
#   points    a corrected answer earns half of these, rounded down
#   why       the explanation of the correct answer
#   feedback  a message for each wrong answer ("*" matches any other)
# A question with neither "answer" nor "options" is free text:
#   - {id: lesson, ask: What would you tell the mediator?}
# Students can answer it at any time, and can pass without it. It earns no
# points, and its answer is included in the CSV.
questions:
  - id: outcome
    ask: Suppose that talks.yaml runs as it is. What is the outcome of the truce?
    options:
      - {is: adopted, says: nobody is against it}
      - {is: lapsed, says: "the deadline passes with a consent missing"}
    answer: lapsed
    points: 4
    why: The rule requires both to consent, and silence is not consent.
    feedback:
      adopted: Nobody is against it. But who is for it?

# One or more checks of the student's scenario. Each is scored separately, but a
# change that "parts" or "steps" does not allow fails them all.
#   id, points  a unique word, and what the check is worth
#   text        the condition, as shown to students
#   expect      what must be true in every run, written like "expect" in a
#               scenario. It replaces the student's own expectations.
# The other keys are optional:
#   after       the id of an earlier check that must pass for this one to count.
#               Use it if the unsolved file would otherwise earn the points.
#   runs        variations of the student's file, each of which is run. The
#               default is {}, the unchanged file. A run can have:
#                 add     extra steps, such as faults
#                 script  a replacement script
#                 set     values by path: {set: {capitals/south/walk_away: 60}}
#                 say     its own feedback
#   seeds       how many times to repeat each run, with different random delays
#               (default: 5)
#   enough      how many of those seeds must succeed for each run (default: all)
#   say         the feedback if the check fails: a sentence, or an id under
#               "feedback" (default: what was expected and what happened)
#   mistakes    more specific feedback for common mistakes. An entry matches if
#               all expectations under its "if" pass and the script contains its
#               "step" (written like an entry in "steps"). Students see the
#               "say" of the first entry that matches.
#
# Feedback can use the placeholders below. Quote the string if it starts with a
# placeholder or is inside a YAML { } mapping.
#   {expected}   the expectation that failed
#   {found}      what happened instead
#   {plan}       that expectation's plan, or else the first plan
#   {outcome}    how the vote on that plan ended
#   {because}    why it ended that way
#   {decided}    the day on which it ended
#   {who}        who consented to that plan by making a move
#   {missing}    who was silent, or set a condition that is not met
#   {version}    the number of the plan's latest version
#   {objectors}  who objected to that version
#   {reasons}    which of their red lines, needs or walk-aways it violates
#   {points}     what that version is worth to each capital
#   {better}     the same for a better plan, if "no_better_text" found one
#   {by}         who made the move in a "refused" or "recorded" expectation
#   {reason}     why that move was refused
#   {day}        the day of that move or, if there is none, of the decision
#   {pledges}    how many capitals have a pledge that counts
#   {pledged}    which capitals they are
checks:
  - id: adopted
    text: The truce is adopted
    points: 4
    expect: [{plan: truce, outcome: adopted}]
    mistakes:
      - {if: [{refused: consent}], say: "On {day}, {by}'s consent was refused: {reason}."}
    say: The outcome is “{outcome}”. {because}
  - id: in-time
    text: It is also adopted if South's node fails on day 4
    points: 2
    runs: [{add: [{at: day 4, crash: south}]}]
    expect: [{plan: truce, outcome: adopted}]
    say: If South's node fails on day 4, the outcome is “{outcome}”. Have South vote earlier.

# Optional: messages by id, for a "say" that is long or used more than once.
# feedback:
#   too-late: The deadline passed on {decided} without consent from {missing}.

# Optional. Students see these one at a time.
hints:
  - Whose consent does the rule need?
  - "Add a step such as {at: day 2, consent: truce, by: north}."

# Optional: directories in wrong/ with solutions that must fail. Add
# "feedback: ID" to an entry to require that it gets that feedback.
wrong:
  - {name: one-party}
