title: Six parties bargain
teaches: how do six parties find a deal when each knows only its own interests?
minutes: 30
courses: [negotiation]
edit: valley.yaml
change: the procedure of the plan, and the windows of the two procedures
parts: [plans/ceasefire/procedure, procedures/offers/stages/0/window, procedures/one-text/stages/0/window]

facts:
  - "day 7: Deadline → “The ceasefire” v4 is REJECTED"

questions:
  - id: six-days
    ask: In the file as it is, the parties write the drafts, and have six days. Do they agree?
    options:
      - {is: "yes", says: all six accept one of the drafts}
      - {is: "no", says: the deadline passes without a deal}
    answer: "no"
    points: 2
    why: Drafting and voting take more than a day per round, so the six see only a few of the 432 deals.
    feedback:
      "yes": Their demands do fall. But somebody must also draft one of the three deals, and six days allow only a few drafts.
  - id: drafter
    ask: Suppose that the talks last a month. Whose drafts are more likely to lead to a deal?
    options:
      - {is: parties, says: "those of the parties, under offers"}
      - {is: mediator, says: "those of the mediator, under one-text"}
      - {is: same, says: it makes no difference}
    answer: mediator
    points: 4
    why: A party drafts only deals that meet its own current demand. The mediator looks for common ground from the first day.
    feedback:
      parties: A party uses its knowledge in its own interest. It drafts only deals that meet its own demand, and this demand starts high.
      same: The same deals would pass. But the procedure decides which deals are tried before time runs out.
  - id: late
    ask: Talks A have a deadline of 30 days, and talks B of 60 days. How high is a party's demand on day 20 of talks B?
    options:
      - {is: more, says: higher than on day 20 of talks A}
      - {is: same, says: the same as on day 20 of talks A}
      - {is: less, says: lower than on day 20 of talks A}
    answer: more
    points: 2
    why: A demand falls over the whole time until the deadline. With a later deadline, it falls more slowly.
    feedback:
      "*": On day 20, talks A have used two thirds of their time, and talks B only one third. Where has the demand fallen further?

checks:
  - id: agree
    text: The six agree within 30 days, in at least 14 of 20 runs
    points: 12
    seeds: 20
    enough: 14
    expect: [{plan: ceasefire, outcome: adopted, within: 30d}]
    mistakes:
      - {if: [{plan: ceasefire, outcome: open, at: 30d1h}], say: too-late}
      - {if: [{recorded: amend, by: mediator, not: true}], say: own-offers}
    say: too-short

feedback:
  too-late: The parties were still bargaining after 30 days. The later the deadline is, the more slowly they lower their demands.
  own-offers: >-
    The talks ended on {day} without a deal in time, and the mediator wrote no draft. A party drafts only deals that meet its own
    demand. Who has no demand of its own, and how much time would it need?
  too-short: >-
    The talks ended on {day}, and the mediator had not found a deal in time. It learns only from objections. How many drafts can
    it try in your window?

hints:
  - Run the file, and read who changed what. How many drafts were tried? Whom did each one suit?
  - "Change one thing at a time: first the window, then the procedure. Try each with several values of --seed."
  - The mediator needs many rounds of objections. Give it all 30 days.

wrong:
  - {name: a-deal-exists, answers: {six-days: "yes"}, feedback: six-days=yes, note: 1}
  - {name: knows-nothing, answers: {drafter: parties}, feedback: drafter=parties, note: 2}
  - {name: same-demand, answers: {late: same}, feedback: late=same}
  - {name: more-time, feedback: own-offers}
  - {name: two-months, feedback: too-late, note: 3}
  - {name: only-the-mediator, feedback: too-short, note: 4}
  - {name: a-majority, feedback: frozen}
