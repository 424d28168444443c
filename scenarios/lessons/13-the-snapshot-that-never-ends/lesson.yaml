title: The snapshot that never ends
teaches: "a known fault of hashicorp/raft, and the setting that avoids it"
minutes: 35
courses: [systems]
edit: loop.yaml
moment: 4d
change: trailing_logs, that is, how many old entries are kept after a snapshot
parts: [machines/trailing_logs, script]
steps: [{do: say}, {do: crash, at: 3d}] # in these, the file of releases up to 0.4.0 differs; the checks play their own scripts

facts:
  - "day 2: Network partition: Paris, Madrid, Bern, Oslo, Accra, Doha, Lima | London, Warsaw, Rome"
  - "day 5: The partition heals"
  - "day 5: Raft has not finished its work: Paris has not applied the whole log"

questions:
  - id: tail
    ask: >-
      Paris was the leader and was cut off. Its log has entries that no majority stored. What should happen to these entries when Paris
      can reach the new leader?
    options:
      - {is: replaced, says: "the new leader's entries replace them"}
      - {is: kept, says: "they stay, after the new leader's entries"}
      - {is: voted, says: all nodes vote about them}
    answer: replaced
    points: 2
    why: No majority stored them, so they were never recorded. The capitals send their moves again.
    feedback:
      kept: An entry never changes its index. A follower deletes an entry that conflicts with the leader's, and all that follow it.
      voted: Nodes vote for a leader, never about entries. Where two logs conflict, the leader's log counts.
  - id: sends
    ask: >-
      The new leader has taken a snapshot, and has deleted all older entries except one. Paris lacks some of the deleted entries. What does
      the leader send to Paris?
    options:
      - {is: entries, says: the entries that Paris lacks}
      - {is: snapshot, says: "the snapshot, which has the whole state"}
      - {is: nothing, says: nothing; somebody must delete the data of Paris}
    answer: snapshot
    points: 2
    why: The leader no longer has these entries. The snapshot replaces all of them.
    feedback:
      entries: The leader has deleted them. Only one entry from before the snapshot is left.
      nothing: A snapshot has the whole state. A node that lacks entries can start from it.
  - id: others
    ask: "The leader sends snapshots to Paris all the time. Can the other capitals still get moves recorded?"
    options:
      - {is: "yes", says: they can}
      - {is: "no", says: they cannot}
    answer: "yes"
    points: 4
    why: A majority still works, and the record is safe.
    feedback:
      "no": London, Warsaw and Rome are three of the five nodes that vote, and three are enough.

checks:
  - id: rest
    text: All nodes catch up after the links work again
    points: 6
    runs:
      - script:
          - {at: 1h, say: Good morning, by: [everyone, bern, oslo]}
          - {at: 1d, partition: [cut-off, [london, warsaw, rome]], settle: false}
          - {at: 1d, say: We go on, by: [paris, bern], settle: false}
          - {at: 1d, say: All of us, by: madrid}
          - {at: 2d, say: Where is Paris, by: london}
          - {at: 2d1h, say: Nobody knows, by: warsaw}
          - {at: 4d, heal: everything}
          - {at: 5d, say: Good to see you, by: rome}
  - id: longer
    after: rest
    text: They also catch up if both sides have written more entries
    points: 6
    runs:
      - script: # the side of Paris writes six entries instead of three
          - {at: 1h, say: Good morning, by: [everyone, bern, oslo, accra, doha, lima]}
          - {at: 1d, partition: [cut-off, [london, warsaw, rome]], settle: false}
          - {at: 1d, say: We go on, by: [paris, bern, oslo, accra, doha], settle: false}
          - {at: 1d, say: All of us, by: lima}
          - {at: 2d, say: Where is Paris, by: [london, warsaw, rome]}
          - {at: 2d1h, say: Nobody knows, by: london}
          - {at: 4d, heal: everything}
          - {at: 5d, say: Good to see you, by: rome}

feedback:
  none-kept: >-
    With trailing_logs: 0 the nodes catch up only by chance. They keep no old entry, so a node that lacks one entry gets the whole
    state. Keep more entries, not fewer.
  loops: >-
    On {day} the links work again, but Raft does not finish its work: {text}. There were {snapshots} snapshots. Paris installs a
    snapshot, but keeps the wrong end of its log. The leader's next entry does not fit after it, so the leader sends the snapshot
    again. If it still had the older entries, it could replace the wrong entries of Paris one by one.
  longer-loops: >-
    Now the log of Paris has six wrong entries instead of three. On {day} Raft does not finish its work: {text}. There were
    {snapshots} snapshots. {trailing} is enough for the short cut, but not for a longer one. How many entries can be written during a cut?
    What does it cost to keep some thousands of them?

hints:
  - "Look at the logs at the end of the run: parley log loop.yaml. Which entry does Paris still have beside its snapshot, and which does the leader have at that index?"
  - The new leader can repair the log of Paris if it still has all entries from the place where the two logs differ.
  - "The library's own default is trailing_logs: 10240. What does such a number cost? What does a small number save?"

wrong:
  - {name: tail-kept, answers: {tail: kept}, feedback: tail=kept}
  - {name: entries-sent, answers: {sends: entries}, feedback: sends=entries}
  - {name: all-stuck, answers: {others: "no"}, feedback: others=no}
  - {name: one-more, feedback: loops}
  - {name: just-enough, feedback: longer-loops, note: 3}
  - {name: snapshots-less-often, feedback: frozen}
  - {name: keeps-nothing, feedback: none-kept, note: 4}
  - {name: unchanged, feedback: loops, note: 2}
