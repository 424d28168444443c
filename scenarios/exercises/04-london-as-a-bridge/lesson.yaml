title: One broken link
teaches: what can a node still do when it cannot reach the leader?
minutes: 25
courses: [systems]
edit: bridge.yaml
moment: 2d
change: Kyiv's steps, and which node is leader
parts: [script]
steps: [{do: chair}, {do: [abstain, consent, lift, object, say, veto], by: kyiv}]

facts:
  - "day 2: Fault: cut links Kyiv - Washington"
  - "day 3: Kyiv says: “Without a backstop it does not hold” (forwarded by London)"
  - "day 4: Paris amends to v2"
  - "day 5: Kyiv consents to v1 (forwarded by London) → REFUSED: Kyiv's move refers to version 1"

questions:
  - id: words
    ask: What happens to Kyiv's statement of day 3?
    options:
      - {is: lost, says: "it is dropped"}
      - {is: waits, says: "it waits for as long as the link is cut"}
      - {is: recorded, says: "it is committed on day 3"}
    answer: recorded
    points: 2
    why: Kyiv can reach London, which forwards the move to the leader. The leader does not need Kyiv's node for a quorum.
    feedback:
      lost: If a capital cannot reach the leader, it sends its move to another capital. London, Paris and Rome can reach both.
      waits: The move waits only if no other capital can forward it. London, Paris and Rome can do this.
  - id: version
    ask: On day 5, what is the newest version of the offer in the log of Kyiv's node?
    answer: "1"
    points: 4
    why: Only the leader sends AppendEntries, and it cannot reach Kyiv. Followers do not replicate the log to each other.
    feedback:
      "2": London forwards Kyiv's moves to the leader. But which node sends log entries to a follower, and over which link?
      "*": The offer has only versions 1 and 2. Which of them did the leader replicate before the link failed?
  - id: leader
    ask: Which node is the leader at the end of the run?
    options:
      - {is: washington, says: "Washington's node"}
      - {is: kyiv, says: "Kyiv's node"}
      - {is: nobody, says: "none, because elections keep interrupting each other"}
    answer: washington
    points: 2
    why: Kyiv's node times out, but its pre-vote fails because the others still hear from Washington. No new term begins.
    feedback:
      kyiv: Kyiv's node must first win a pre-vote. Have London, Paris and Rome lost contact with the leader?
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
    This step is not allowed: {step}. Change only Kyiv's statements and votes, or which node is leader. The link must stay cut.
  stale: >-
    On {day} Kyiv's consent was refused: {reason}. A consent must be for the latest version, and arrive in time. If it names no
    version, it is for the newest one that Kyiv's node has.
  cleared: >-
    Kyiv consented to version 1 on {day}. Paris's amendment on day 4 cancelled all earlier consents, because they were for
    a different version. Version 2 lacks the consent of {missing}.
  missing: >-
    The outcome is “{outcome}”. {because} It needs Kyiv's consent to version 2.
  depends: >-
    If London's node crashes on day 4, the outcome is “{outcome}”. So your solution depends on that node. How can Kyiv consent to
    version 2, whichever node is leader?

hints:
  - Run the file and look at day 5. Why is Kyiv's consent refused?
  - Kyiv's diplomats can learn of version 2 by telephone, and consent to it although their node does not have it.
  - "Add version: 2 to Kyiv's consent."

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
