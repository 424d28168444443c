title: The chair falls ill
teaches: "a move is recorded, refused or unknown, and unknown does not mean no"
minutes: 30
courses: [systems]
edit: chair.yaml
moment: 2d2h
change: the four steps of day 3 at 09:00 that cut links
parts: [script]
steps: [{do: cut, at: 2d}, {do: heal}]

facts:
  - "day 2: Moscow consents to “A truce in the air”"
  - "day 3: Kyiv cannot know whether its consent to “A truce in the air” is recorded"
  - "day 3: Kyiv consents to “A truce in the air”. It is ADOPTED"
  - "day 3: Nodes crashed: Paris"
  - "day 5: Links healed: everything"

questions:
  - id: moscow
    ask: >-
      Moscow consents on day 2, and learns that its move is recorded. On day 3 the leader, Paris, crashes and stays down. What
      happens to Moscow's consent?
    options:
      - {is: kept, says: it stays in the record}
      - {is: lost, says: "it is lost with the node of Paris"}
      - {is: unknown, says: nobody can tell}
    answer: kept
    points: 2
    why: The move is recorded, so a majority has stored it. None of these nodes votes for one that lacks it. So the next leader has it.
    feedback:
      lost: >-
        At least three of the five nodes have stored the move. Only one of them crashes. The next leader needs the votes
        of a majority, and a node that lacks the move cannot get them.
      unknown: Moscow learned that its move is recorded. It learns this only after the leader has committed the move. Then it is final.
  - id: kyiv
    ask: >-
      Kyiv consents on day 3. Kyiv can still send messages, but it receives none. What does Kyiv know about its consent on day 4?
    options:
      - {is: recorded, says: "that it is recorded"}
      - {is: refused, says: "that it is not recorded"}
      - {is: unknown, says: "neither: perhaps it is recorded"}
    answer: unknown
    points: 2
    why: Either Kyiv's message was lost, or the answer was lost. Kyiv cannot see the difference.
    feedback:
      recorded: Kyiv sent its message. But only an answer can tell Kyiv that it is recorded, and Kyiv receives no answer.
      refused: >-
        No answer does not mean no. Kyiv sent the message, and perhaps a majority has stored it. If Kyiv now says the opposite,
        both moves may be in the record.
  - id: truce
    ask: What does the record say about the truce on day 4?
    options:
      - {is: open, says: "Kyiv's consent is missing"}
      - {is: adopted, says: "both have consented"}
      - {is: lapsed, says: it failed because Paris crashed}
    answer: adopted
    points: 2
    why: Kyiv's message arrived. The record has both consents, but Kyiv does not know this yet.
    feedback:
      open: >-
        Kyiv's message reached Paris before the crash, and a majority stored it. Only the answer to Kyiv was lost. The record
        can hold a move even if the capital that sent it does not know this.
      lapsed: The truce does not depend on one node. The leader only records what the others say. Another node can do it.
  - id: times
    ask: >-
      On day 5 the links work again, and Kyiv's node sends the same move once more. How many consents of Kyiv are in the
      record then?
    answer: "1"
    points: 2
    why: Kyiv gives each move a number. If the record already has this number, Kyiv gets the first result again.
    feedback:
      "2": >-
        Each capital numbers its moves, and a repeated move keeps its number. If the record already has the number, the capital
        gets the first result again. So it is always safe to send a move again.
      "0": The message arrived on day 3, and a recorded move is never deleted.
      "*": Kyiv made one move, with one number. Kyiv can send it many times, and the record has it once.

checks:
  - {id: unheard, text: "On day 4 Kyiv's consent is not in the record, and Kyiv cannot know this", points: 8}
  - id: once
    after: unheard
    text: After the links work again, it is recorded once, and the truce is adopted
    points: 4
    expect: [{plan: truce, outcome: adopted}]
    say: never

feedback:
  recorded-already: >-
    On {day} the record already had Kyiv's consent. Kyiv's message reached the leader, directly or through another capital.
    Only the answer to Kyiv was lost. Now make every message from Kyiv get lost.
  a-way-out: >-
    On {day} Kyiv's consent was recorded, and Kyiv learned this. One link from Kyiv was still open, and one link back. So
    another capital passed the move on to the leader. Cut all four links from Kyiv.
  other-steps: >-
    Your script does this: {step}. Change only the four steps of day 3 at 09:00 that cut links. Leave all other steps as they were,
    also the crash.
  never: >-
    At the end the truce is {outcome}. {because}

hints:
  - "The step {cut: {from: a, to: b}} stops messages from a to b. Messages from b to a still arrive."
  - In the file as it is, nobody can answer Kyiv. Which links must fail, so that nobody receives Kyiv's messages?
  - "Reverse the four links: {cut: {from: kyiv, to: paris}}, and so on. Keep settle: false."

wrong:
  - {name: lost-with-the-chair, answers: {moscow: lost}, feedback: moscow=lost, note: 1}
  - {name: told, answers: {kyiv: recorded}, feedback: kyiv=recorded}
  - {name: silence-is-no, answers: {kyiv: refused}, feedback: kyiv=refused, note: 2}
  - {name: still-open, answers: {truce: open}, feedback: truce=open, note: 4}
  - {name: twice, answers: {times: "2"}, feedback: times=2, note: 3}
  - {name: unchanged, feedback: recorded-already}
  - {name: only-the-chair, feedback: a-way-out}
  - {name: one-line-turned, feedback: a-way-out, note: 5}
  - {name: line-to-the-chair, feedback: a-way-out}
  - {name: three-lines-turned, feedback: recorded-already}
  - {name: crash-kyiv, feedback: other-steps}
  - {name: dropped-for-good, feedback: never}
