title: Veto, objection, abstention
teaches: when is a no a veto, and what does an abstention do?
minutes: 25
courses: [negotiation]
edit: lamps.yaml
change: one member's vote on the tower and one on the fee
parts: [script]

facts:
  - "day 1: Oslo objects to v1 → all members have voted; “A red lamp” v1 is ADOPTED"
  - "day 2: Paris objects to “A tower of sixty metres” v1 → “A tower of sixty metres” v1 is VETOED"
  - "day 3: Seoul abstains on “A fee for passing” v1 → “A fee for passing” v1 is REJECTED"
  - "day 4: Seoul abstains on “The day of the debate” v1 → all members have voted; “The day of the debate” v1 is ADOPTED"

questions:
  - id: lamp
    ask: >-
      The colour of the lamp is a matter of substance. Five members consent, Moscow abstains, and Accra, Dublin and Oslo object.
      What is the outcome?
    options: &outcomes
      - {is: adopted, says: the rule is met}
      - {is: vetoed, says: "it fails only because of the special right"}
      - {is: rejected, says: "it fails for another reason"}
      - {is: lapsed, says: "the deadline passes without a decision"}
    answer: adopted
    points: 2
    why: Five consents are enough, and no permanent member objects. An abstention is not an objection.
    feedback:
      vetoed: Moscow abstains. Only an objection from a permanent member blocks the plan, and an abstention is not an objection.
      rejected: The rule needs five consents, and there are five. None of the three that object is a permanent member.
      "*": All nine members have voted, so the vote closes immediately.
  - id: tower
    ask: The height of the tower is a matter of substance. Eight members consent, and Paris objects. What is the outcome?
    options: *outcomes
    answer: vetoed
    points: 2
    why: Eight consents are more than enough. But Paris is a permanent member, and its objection alone stops the tower.
    feedback:
      rejected: A plan is rejected if it has too few consents. Here eight consent, and five are needed. Only Paris's objection stops it.
      adopted: The rule has two parts. There are enough consents, but who objects?
      "*": All nine members have voted, so the vote closes immediately.
  - id: fee
    ask: The fee for ships is a matter of substance. Four members consent, London objects, and four abstain. What is the outcome?
    options: *outcomes
    answer: rejected
    points: 2
    why: Without London's objection there would still be only four consents, and five are needed. So London did not decide the vote.
    feedback:
      vetoed: >-
        Imagine the vote without London's objection. There are still only four consents, and five are needed. So the objection
        did not decide the vote.
      adopted: The rule needs five consents, and there are only four.
      "*": All nine members have voted, so the vote closes immediately.
  - id: date
    ask: >-
      The date of the next debate is a matter of procedure. Six members consent, Moscow objects, and two abstain. What is the
      outcome?
    options: *outcomes
    answer: adopted
    points: 2
    why: A vote on procedure needs only five consents. An objection from a permanent member does not stop it.
    feedback:
      vetoed: The rule for procedure needs five consents and nothing else. Here a permanent member has one vote, like everybody else.
      rejected: Six members consent, and five are needed.
      "*": All nine members have voted, so the vote closes immediately.

checks:
  - {id: tower, text: "The tower is adopted without the consent of Paris, after one change", points: 6}
  - {id: fee, text: "The fee is vetoed, after one change", points: 6}

feedback:
  other-steps: >-
    You changed how {who} voted on the {plan}. Change only the votes about the tower and the fee.
  too-many: >-
    You changed how {n} members voted on the {plan}: {who}. Change exactly one.
  tower-failed: >-
    On {day} the tower's outcome is “{outcome}”. {because} It needs five consents, and no objection from a permanent member.
  paris-consents: >-
    In your file Paris consents to the tower, which the task rules out. How else can Paris vote?
  by-another-name: >-
    In your file London calls its objection a veto, but on {day} the fee's outcome is “{outcome}”. {because} A plan is vetoed only if it has
    enough consents.
  fee-failed: >-
    On {day} the fee's outcome is “{outcome}”, not “vetoed”. {because} To be vetoed, it needs five consents and an objection from a permanent
    member.

hints:
  - Run the file. The report says for each vote what was missing.
  - A member can also abstain. Which member must abstain for the tower to be adopted?
  - To count as vetoed, the fee must be able to pass without London's objection. What is missing?

wrong:
  - {name: abstaining-is-no, answers: {lamp: vetoed}, feedback: lamp=vetoed, note: 2}
  - {name: outvoted, answers: {tower: adopted}, feedback: tower=adopted}
  - {name: tower-rejected, answers: {tower: rejected}, feedback: tower=rejected}
  - {name: any-no-is-a-veto, answers: {fee: vetoed}, feedback: fee=vetoed, note: 1}
  - {name: veto-everywhere, answers: {date: vetoed}, feedback: date=vetoed}
  - {name: all-nine-but-paris, feedback: tower-failed, note: 3}
  - {name: paris-says-yes, feedback: paris-consents}
  - {name: called-a-veto, feedback: by-another-name, note: 4}
  - {name: another-permanent-member, feedback: fee-failed}
  - {name: two-consents, feedback: too-many}
  - {name: the-lamp-too, feedback: other-steps}
