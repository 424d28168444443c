title: The leader crashes
teaches: what does a client know about its request when links and nodes fail?
minutes: 30
courses: [systems]
edit: chair.yaml
moment: 2d2h
change: the four steps of day 3 at 09:00 that cut links
parts: [script]
steps: [{do: cut, at: 2d}, {do: heal}]

facts:
  - "day 2: Moscow consents to v1"
  - "Kyiv cannot tell yet whether it was committed"
  - "day 3: Kyiv consents to v1 → “A truce in the air” v1 is ADOPTED"
  - "day 3: Fault: Paris's node crashes"
  - "day 5: Repair: all links heal"

questions:
  - id: moscow
    ask: What happens to Moscow's consent after Paris's node crashes?
    options:
      - {is: kept, says: it stays in the record}
      - {is: lost, says: "it is lost with Paris's node"}
      - {is: unknown, says: "it depends on which node is elected next"}
    answer: kept
    points: 2
    why: The leader replies only after committing the move, and every later leader has all committed entries (§5.4).
    feedback:
      lost: >-
        At least three of the five nodes have stored the move. Only one of them crashes. The next leader needs the votes
        of a majority, and a node that lacks the move cannot get them.
      unknown: The leader replied, so the move was committed. Can a node that lacks a committed entry win an election?
  - id: kyiv
    ask: On day 4, what does Kyiv know about its own consent?
    options:
      - {is: recorded, says: "that it is recorded"}
      - {is: refused, says: "that the leader has turned it down"}
      - {is: unknown, says: "it cannot tell whether it is recorded"}
    answer: unknown
    points: 2
    why: Kyiv gets no reply. A lost request and a lost reply look the same to the sender.
    feedback:
      recorded: Kyiv sent its message, but only a reply could confirm that it was recorded, and Kyiv receives none.
      refused: A refusal would be a reply, and Kyiv receives none. Silence does not mean that the move failed.
  - id: truce
    ask: On day 4, what does the record on London's node say about the truce?
    options:
      - {is: open, says: "a consent is still missing"}
      - {is: adopted, says: "both have consented"}
      - {is: lapsed, says: "it has ended without a decision"}
    answer: adopted
    points: 2
    why: Kyiv's message arrived. The record has both consents, but Kyiv does not know this yet.
    feedback:
      open: >-
        Kyiv's message reached Paris before the crash, and a majority stored it. Only the reply to Kyiv was lost. The record
        can contain a move even if the capital that sent it does not know this.
      lapsed: The deadline is on day 9, and a crash does not end the talks. The other nodes elect a new leader.
  - id: times
    ask: >-
      Suppose that Kyiv's node sends the same move twice more on day 5. How many consents from Kyiv have then taken effect in
      total?
    answer: "1"
    points: 2
    why: A retry has the same serial number, so the state machine returns the first result without applying the move again (§8).
    feedback:
      "2": A retry keeps its serial number. What does the state machine do with a number that it has already seen?
      "0": The message arrived on day 3, and a recorded move is never deleted.
      "*": Every copy of the move has the same serial number. What does §8 say about such duplicates?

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
    Kyiv's consent was already recorded on {day}. It reached the leader, directly or through another node. Which links can still
    carry it?
  a-way-out: >-
    Kyiv's consent was recorded on {day}, and Kyiv got a reply. So your cuts leave a path to the leader and back. Remember that
    other nodes forward moves.
  other-steps: >-
    This step is not allowed: {step}. Change only the four steps of day 3 at 09:00 that cut links. Leave all other steps as they
    were, including the crash.
  never: >-
    At the end the outcome is “{outcome}”. {because} The links must work again on day 5, so that Kyiv can retry.

hints:
  - "The step {cut: {from: a, to: b}} stops messages from a to b. Messages from b to a still arrive."
  - In the original file, the reply to Kyiv is lost. Which links must fail for the request to be lost?
  - "Reverse all four cuts: {cut: {from: kyiv, to: paris}}, and so on. Keep settle: false."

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
