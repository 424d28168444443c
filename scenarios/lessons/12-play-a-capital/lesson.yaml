title: Play a capital yourself
teaches: "write a program, in any language, that finds a text which all can accept"
minutes: 60
courses: [systems, negotiation]
edit: talks.yaml
change: the command under program; your program does the rest
parts: [capitals/dogwood/policy/program, plans/truce/lasts] # the file of release e324b4c0 had no "lasts"

questions:
  - id: sees
    ask: What does the program know about the talks?
    options:
      - {is: own, says: the moves that its own capital's node has received}
      - {is: leader, says: the moves that the leader has}
      - {is: all, says: everything that is true at this moment}
    answer: own
    points: 2
    why: If a capital is cut off, its node has an old record. So its program sees an old record too.
    feedback:
      leader: The program belongs to one capital. If the link to the leader is cut, it sees only what its own node has.
      all: No capital knows everything. Other nodes may have newer moves. And the record does not say what the others want.
  - id: fails
    ask: In the middle of the run the program crashes. What does this mean for its capital?
    options:
      - {is: silent, says: "it makes no more moves, and nobody knows what it wants"}
      - {is: stops, says: "it stops the plan, as with a veto"}
      - {is: consents, says: it consents to everything}
    answer: silent
    points: 2
    why: A crash is a technical failure, not an answer. The run ends there, and the report says that the program failed.
    feedback:
      stops: A veto is a move, and the program has made none. A crash says nothing about what the capital wants.
      consents: A crash never counts as a consent, even where silence would. The run ends before that.
  - id: speed
    ask: The program needs one second for each answer. How does this change the outcome?
    options:
      - {is: nothing, says: "not at all: its capital answers after the time in replies_in"}
      - {is: late, says: its capital answers later than the others}
      - {is: random, says: it depends on how busy the computer is}
    answer: nothing
    points: 4
    why: The clock of the scenario stops while the program works. So only the answer matters, not how long it takes.
    feedback:
      late: The clock of the scenario stops while the program works. The capital answers after the time in replies_in.
      random: The same run could then have two outcomes. This cannot happen, because the clock of the scenario stops while the program works.

checks:
  - {id: answers, text: The program answers every line, points: 2}
  - {id: adopted, after: answers, text: "Its plan is adopted, and no version crosses one of its red lines", points: 4}
  - id: others
    after: adopted
    text: It also works when the others have other policies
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
    On {day} the program failed: {text}. So the run ended there. To see more, run it yourself:
    parley run talks.yaml --allow-programs
  crossed: >-
    On {day} Dogwood proposed version {version}, with {terms}. Dogwood's own red lines forbid this. The first line that your
    program receives lists them (red_lines). Check them before you amend the plan.
  not-adopted: >-
    The plan is {outcome}. {because} On {day} your program knew all vetoes. Did it change the terms that they name?
  not-adopted-others: >-
    The others now have other policies, and the plan is {outcome}. {because} Does your program already contain what the others want? It
    must find this out. Each veto names the terms that the capital cannot accept.
  never-proposed: >-
    Nobody proposed the plan. Your program must make the first move: {"propose": "truce"}.

hints:
  - "In a view, each plan has vetoes, and each veto names terms. The capital cannot accept the present values of these terms."
  - For each term, keep a list of the values that were vetoed. Then try a value that is not in the list.
  - Before you amend the plan, check whether the new text crosses one of your own red lines. If so, try another value.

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
