title: Catching up after a partition
teaches: how does a leader repair a follower's log after compacting its own?
minutes: 35
courses: [systems]
edit: loop.yaml
moment: 4d
change: trailing_logs, the number of entries that a node keeps when it compacts its log
parts: [machines/trailing_logs, script]
steps: [{do: say}, {do: crash, at: 3d}] # in these, the file of releases up to 0.4.0 differs; the checks play their own scripts

facts:
  - "day 2: Fault: partition Paris, Madrid, Bern, Oslo, Accra, Doha, Lima | London, Warsaw, Rome"
  - "day 5: Repair: all links heal"
  - "day 5: The run continues before the nodes are ready: Paris has not applied all of"

questions:
  - id: tail
    ask: According to the Raft paper, what should happen to Paris's entries 12 to 14 when the partition heals?
    options:
      - {is: replaced, says: they are discarded in favour of Warsaw's}
      - {is: kept, says: they are placed after Warsaw's}
      - {is: voted, says: the nodes vote on which entries to keep}
    answer: replaced
    points: 2
    why: Only two of the five voters stored them, so they were never committed. Where logs conflict, the leader's log wins.
    feedback:
      kept: An entry never changes its index. A follower deletes an entry that conflicts with the leader's, and all that follow it.
      voted: Nodes vote for a leader, never on entries. Where two logs conflict, the leader's log wins.
  - id: sends
    ask: Suppose that a follower's log ends at index 11. What does Warsaw send first to bring that follower up to date?
    options:
      - {is: entries, says: its entries from index 12 on}
      - {is: snapshot, says: its state as of index 13}
      - {is: nothing, says: "nothing, because an operator must reset the follower"}
    answer: snapshot
    points: 2
    why: The follower needs entry 12, which Warsaw has compacted. So Warsaw can only send its snapshot. Paris needs that entry too.
    feedback:
      entries: Warsaw has compacted entry 12, so it can no longer send it.
      nothing: Raft needs no operator here. A leader that has deleted the entries that a follower needs sends InstallSnapshot.
  - id: others
    ask: Suppose that none of the seven nodes on Paris's side ever catches up. Can Warsaw commit new entries?
    options:
      - {is: "yes", says: it can}
      - {is: "no", says: it cannot}
    answer: "yes"
    points: 4
    why: Observers do not count towards a majority. London, Warsaw and Rome are three of the five voters.
    feedback:
      "no": Only voters count towards a majority. London, Warsaw and Rome are three of the five.

checks:
  - id: rest
    text: All running nodes catch up after the partition heals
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
    With trailing_logs: 0, whether the nodes catch up is a matter of chance. A follower that lacks a single compacted entry needs
    a whole snapshot. Keep more entries, not fewer.
  loops: >-
    On {day} the links work again, but Raft does not finish its work: {text}. There were {snapshots} snapshots. The follower
    installs the leader's snapshot, but keeps its own conflicting entries after it. It therefore rejects the next entry, and gets
    the snapshot again. To repair the log without a snapshot, both the leader and the follower must still have the last entry on
    which their logs agree. {deleted}
  longer-loops: >-
    {trailing} is enough for the first check, but in this one both sides append more entries. On {day} Raft does not finish its
    work: {text}. There were {snapshots} snapshots. How many entries could be appended during a real partition? Both the leader and
    the follower must still have the last entry on which their logs agree. {deleted}

hints:
  - Run "parley log loop.yaml". Which entry does Paris still have after its snapshot? What does the leader have at that index?
  - The leader needs no snapshot if its own log and the follower's both still reach back to the last entry on which they agree.
  - "The default in hashicorp/raft is trailing_logs: 10240. A large number only costs disk space."

wrong:
  - {name: tail-kept, answers: {tail: kept}, feedback: tail=kept}
  - {name: entries-sent, answers: {sends: entries}, feedback: sends=entries}
  - {name: all-stuck, answers: {others: "no"}, feedback: others=no}
  - {name: one-more, feedback: loops}
  - {name: just-enough, feedback: longer-loops, note: 3}
  - {name: snapshots-less-often, feedback: frozen}
  - {name: keeps-nothing, feedback: none-kept, note: 4}
  - {name: unchanged, feedback: loops, note: 2}
