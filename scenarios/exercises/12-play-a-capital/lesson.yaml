title: Play a capital yourself
teaches: write a program, in any language, that finds a plan that all can accept
minutes: 60
courses: [systems, negotiation]
edit: talks.yaml
change: the command under program; your program does the rest
parts: [capitals/dogwood/policy/program, plans/truce/lasts] # the file of release e324b4c0 had no "lasts"

questions:
  - id: sees
    ask: Suppose that Dogwood's node is a follower, and all its links fail. Which moves can Dogwood's program see a day later?
    options:
      - {is: own, says: those that Dogwood's node has applied}
      - {is: leader, says: those that the leader has committed}
      - {is: all, says: all that any capital has made}
    answer: own
    points: 2
    why: The program reads from its own node. If that node is isolated, the program sees an outdated state.
    feedback:
      leader: The leader's new entries cannot reach Dogwood's node, and the program has no other source.
      all: Moves reach a capital only through the Raft log, and a node that is isolated receives no new entries.
  - id: fails
    ask: Suppose that a capital's program crashes during a vote. What does that count as?
    options:
      - {is: silent, says: a missing vote}
      - {is: stops, says: a veto}
      - {is: consents, says: a consent}
    answer: silent
    points: 2
    why: A crash is a technical failure, not a vote. The run ends there, and the report says that the program failed.
    feedback:
      stops: A veto is a move, and the program has made none. A crash says nothing about what the capital wants.
      consents: A crash never counts as a consent, even where silence would. The run ends before that.
  - id: speed
    ask: Suppose that your program takes a second for each response instead of a millisecond. What changes in the simulated talks?
    options:
      - {is: nothing, says: Dogwood's moves come at the same times}
      - {is: late, says: Dogwood's moves come later}
      - {is: random, says: it varies from run to run}
    answer: nothing
    points: 4
    why: The simulated clock stops while the program works. Dogwood's delay is set by replies_in, in talks.yaml.
    feedback:
      late: The simulated clock stops while the program works. Dogwood always responds after the time in replies_in.
      random: A run must be repeatable on any computer, so the simulated clock stops while the program works.

checks:
  - {id: answers, text: The program responds to every line, points: 2}
  - {id: adopted, after: answers, text: "Its plan is adopted, and no version crosses one of its red lines", points: 4}
  - id: others
    after: adopted
    text: It also works when the others have different red lines
    points: 6
    runs:
      - set:
          capitals/amber/policy/red_lines: [{border: open}, {border: closed}]
          capitals/birch/policy/red_lines: [{prisoners: some}]
          capitals/cedar/policy/red_lines: [{length: 30d}, {length: 90d}]
      - set:
          capitals/amber/policy/red_lines: [{watch: foreign}]
          capitals/birch/policy/red_lines: [{border: open}, {border: closed}]
          capitals/cedar/policy/red_lines: [{prisoners: some}]

feedback:
  failed: >-
    On {day} the program failed: {text}. The run ended there. For details, run it yourself:
    "parley run talks.yaml --allow-programs".
  crossed: >-
    On {day} Dogwood proposed version {version}, with {terms}. Dogwood's own red lines forbid this. The first line that your
    program receives lists them (red_lines). Check them before you amend the plan.
  not-adopted: >-
    The outcome is “{outcome}”. {because} Look at the run up to {day}. Does your program respond to each veto by amending the terms
    that it names?
  not-adopted-others: >-
    The check gave the others different red lines, and the outcome is “{outcome}”. {because} Your program must learn from each veto,
    and may have to change the same term more than once.
  never-proposed: >-
    Nobody proposed the plan. Your program must make the first move: {"propose": "truce"}.

hints:
  - In a view, each plan has a list of vetoes. The key citing names the terms whose values the capital cannot accept.
  - For each term, remember the values that were vetoed. Then try one that was not.
  - Before you amend the plan, test the new values against your own red lines. If they cross one, try another value.

wrong:
  - {name: sees-all, answers: {sees: all}, feedback: sees=all}
  - {name: run-stops, answers: {fails: stops}, feedback: fails=stops}
  - {name: broken-consents, answers: {fails: consents}, feedback: fails=consents}
  - {name: speed-matters, answers: {speed: late}, feedback: speed=late, note: 3}
  - {name: crashes, feedback: failed}
  - {name: hangs, feedback: failed}
  - {name: floods, feedback: failed}
  - {name: talks-nonsense, feedback: failed}
  - {name: not-a-program, feedback: failed}
  - {name: gives-everything, feedback: crossed}
  - {name: proposes-and-waits, feedback: not-adopted}
  - {name: knows-it-all, feedback: not-adopted-others, note: 1}
  - {name: says-nothing, feedback: never-proposed}
  - {name: easier-red-lines, feedback: frozen}
