title: London as a bridge
teaches: other capitals pass your moves on, but they do not send you the record
minutes: 25
courses: [systems]
edit: bridge.yaml
moment: 2d
change: Kyiv's steps, and who is in the chair
parts: [script]
steps: [{do: chair}, {do: [abstain, consent, lift, object, say, veto], by: kyiv}]

facts:
  - "day 2: Links cut: Kyiv - Washington"
  - "day 3: Kyiv says: “Without a backstop it does not hold” (forwarded by London)"
  - "day 4: Paris amends “An offer of a ceasefire”. A backstop: not set → yes It is now at version 2"
  - "day 5: Refused: Kyiv's consent to “An offer of a ceasefire” (forwarded by London). Kyiv answers version 1"

questions:
  - id: words
    ask: >-
      On day 2 the link between Kyiv and Washington is cut. Washington is the leader. On day 3 Kyiv makes a move. What happens to
      it?
    options:
      - {is: lost, says: the leader does not receive it}
      - {is: waits, says: until the link works again}
      - {is: recorded, says: "another capital passes it on"}
    answer: recorded
    points: 2
    why: Kyiv can reach London, and London can reach Washington. A move does not need a direct link.
    feedback:
      lost: If a capital cannot reach the leader, it sends its move to another capital. London, Paris and Rome can reach both.
      waits: The move waits only if no other capital can pass it on. London, Paris and Rome can do this.
  - id: version
    ask: >-
      On day 4 Paris amends the offer. Now it is version 2. Which version does Kyiv's node have on day 5?
    answer: "1"
    points: 4
    why: The leader sends the record to each node directly. No other node passes it on. So Kyiv still has version 1.
    feedback:
      "2": >-
        London passes Kyiv's moves on to the leader, but it does not send the record to Kyiv. In Raft each node gets the record
        directly from the leader, and this link is cut.
      "*": Kyiv's node received version 1 before the link was cut. Since then it has received nothing.
  - id: leader
    ask: Kyiv's node receives no messages from the leader any more. Who is the leader at the end?
    options:
      - {is: washington, says: as before}
      - {is: kyiv, says: "its node starts an election, with a higher Raft term"}
      - {is: nobody, says: the two block each other}
    answer: washington
    points: 2
    why: Kyiv's node first asks the others whether they would vote for it. They still receive messages from their leader, so they say no.
    feedback:
      kyiv: >-
        Before a node starts an election, it asks the others whether they would vote for it. (Raft calls this pre-vote.) The
        others still receive messages from Washington, so they say no.
      nobody: Only one link is cut. Washington can still reach a majority, and a leader needs nothing else.

checks:
  - id: adopted
    text: The offer is adopted, while the link stays cut
    points: 8
    expect: [{plan: offer, outcome: adopted}]
    mistakes:
      - {if: [{refused: consent, by: kyiv, at: 9d}, {refused: consent, by: kyiv, at: 3d, not: true}], say: stale}
      - {if: [{recorded: consent, by: kyiv, within: 3d}], say: cleared}
    say: missing
  - id: bridge
    after: adopted
    text: It is also adopted if London's node fails on day 4
    points: 4
    runs: [{add: [{at: 3d7h, crash: london}]}]
    expect: [{plan: offer, outcome: adopted}]
    say: depends

feedback:
  other-steps: >-
    Your script does this: {step}. The link must stay cut, and the other capitals must do the same as before. Kyiv may only speak and
    answer the offer. You may also change who is in the chair.
  stale: >-
    On {day} Kyiv's consent was refused: {reason}. Kyiv's node has only version 1, so a consent that names no version goes to that one.
    London did pass the move on. But a consent counts only for the present text.
  cleared: >-
    Kyiv consented to version 1 on {day}. On day 4 Paris amended the offer. An amendment deletes all consents and objections,
    because nobody can consent to a text that does not exist yet. At the end {missing} had not consented to version 2.
  missing: >-
    The offer is {outcome}. {because} The record has no consent of Kyiv to version 2.
  depends: >-
    If London's node fails on day 4, the offer is {outcome}. Your solution needs London's node as the leader. Find one
    that works with any leader: somebody reads the new text out to Kyiv, and Kyiv says which version it consents to. Paris and
    Rome can pass this move on too.

hints:
  - "Run it and look at day 5. Why was Kyiv's consent refused? Nobody was against the offer."
  - Somebody can read version 2 out to Kyiv. Then Kyiv can answer it, although its node does not have it.
  - "A consent can name the version: {at: 4d, consent: offer, version: 2, by: kyiv}."

wrong:
  - {name: lost-words, answers: {words: lost}, feedback: words=lost}
  - {name: waiting-words, answers: {words: waits}, feedback: words=waits}
  - {name: passed-back, answers: {version: "2"}, feedback: version=2, note: 1}
  - {name: kyiv-leads, answers: {leader: kyiv}, feedback: leader=kyiv, note: 2}
  - {name: nobody-leads, answers: {leader: nobody}, feedback: leader=nobody}
  - {name: heal-it, feedback: other-steps}
  - {name: once-more, feedback: stale}
  - {name: earlier, feedback: cleared, note: 4}
  - {name: silent, feedback: missing}
  - {name: london-leads, feedback: depends}
