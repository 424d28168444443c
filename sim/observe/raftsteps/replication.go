package raftsteps

import (
	"fmt"
	"time"
)

// Commits is the step of a leader whose commit index rises. The parameter "by" is the machine whose
// answer has completed the majority, or Nobody.
func (n Names) Commits(leader, by int, index, term uint64) Step {
	return n.commits(leader, by, index, term, "stored")
}

// CommitsUnsaved is [Names.Commits] for machines that can lose an entry after they have acknowledged it.
func (n Names) CommitsUnsaved(leader, by int, index, term uint64) Step {
	return n.commits(leader, by, index, term, "acknowledged")
}

func (n Names) commits(leader, by int, index, term uint64, verb string) Step {
	s := Step{Head: fmt.Sprintf("%s's commit index rises to %d", n[leader], index),
		Why: fmt.Sprintf("a majority has %s entry %d, which is from %s's own term (%d)", verb, index, n[leader], term)}
	if by != Nobody {
		s.Why = fmt.Sprintf("after %s's response, %s knows that %s", n[by], n[leader], s.Why)
		s.Arrows = []Arrow{{From: by, To: leader, Label: "stored"}}
	}
	return s
}

// Learn is the one step of all followers that a leader tells of the same commit. The leader can be Nobody.
func (n Names) Learn(followers []int, leader int, index uint64) Step {
	s := Step{Head: fmt.Sprintf("%s %s that entry %d is committed", n.List(followers), Agree(len(followers), "learns", "learn"), index)}
	if leader == Nobody {
		return s
	}
	s.Why = fmt.Sprintf("the leader, %s, sends its commit index", n[leader])
	for _, f := range followers {
		s.Arrows = append(s.Arrows, Arrow{From: leader, To: f, Label: "committed"})
	}
	return s
}

// Refusal is a follower's no to an AppendEntries request, with or without entries.
type Refusal struct {
	Follower, Leader int
	Entries          uint64 // how many the request has
	Term, OwnTerm    uint64 // of the request, and of the follower
	Before           End    // the leader's entry before those that it sends; its Term is 0 if it is not known
	Has              uint64 // the term of the follower's entry at that index; 0 if its log has none there
}

// Refuses is the step of the follower.
func (n Names) Refuses(r Refusal) Step {
	what := "heartbeat"
	if r.Entries > 0 {
		what = Entries(r.Before.Index+1, r.Before.Index+r.Entries)
	}
	s := Step{Head: fmt.Sprintf("%s refuses %s's %s", n[r.Follower], n[r.Leader], what),
		Arrows: []Arrow{{From: r.Follower, To: r.Leader, Label: "refused", Refuses: true}}}
	switch {
	case r.Term < r.OwnTerm:
		s.Why = fmt.Sprintf("the message is from term %d, but %s is already in term %d", r.Term, n[r.Follower], r.OwnTerm)
	case r.Has == 0:
		s.Why = fmt.Sprintf("the message expects %s's log to contain entry %d, which is missing", n[r.Follower], r.Before.Index)
	case r.Before.Term != 0 && r.Has != r.Before.Term:
		s.Why = fmt.Sprintf("the message expects entry %d to be from term %d, but %s's entry %[1]d is from term %[4]d",
			r.Before.Index, r.Before.Term, n[r.Follower], r.Has)
	}
	return s
}

// GoesBack is the step of a leader that was refused, and now sends its log from an earlier index.
func (n Names) GoesBack(leader, follower int, first, last uint64) Step {
	return Step{Head: fmt.Sprintf("%s backtracks and sends %s %s", n[leader], n[follower], Entries(first, last)),
		Why:    "after a refusal, it looks for the last entry that both logs share",
		Arrows: []Arrow{{From: leader, To: follower, Label: Entries(first, last)}}}
}

// SendsSnapshot is the step of a leader that was refused, and cannot go back in its log.
func (n Names) SendsSnapshot(leader, follower int, index uint64) Step {
	return Step{Head: fmt.Sprintf("%s backtracks and sends %s its snapshot of %s", n[leader], n[follower], Entries(1, index)),
		Why:    "the required entries are no longer in its log",
		Arrows: []Arrow{{From: leader, To: follower, Label: "snapshot"}}}
}

// Conflict is a follower's deletion of the entry that differs from the leader's, and of all after it.
type Conflict struct {
	Follower, Leader  int
	First, Last       uint64 // the indexes that it deletes
	Term, LeadersTerm uint64 // of the two entries at First
	Sent              string // the entries of the leader's message: see [Entries]
}

// Deletes is the step of the follower.
func (n Names) Deletes(c Conflict) Step {
	subject := "it"
	if c.Last > c.First {
		subject = fmt.Sprintf("its entry %d", c.First)
	}
	return Step{Head: fmt.Sprintf("%s deletes its %s", n[c.Follower], Entries(c.First, c.Last)),
		Why: fmt.Sprintf("%s is from term %d, and the leader's entry %d, which replaces it, is from term %d",
			subject, c.Term, c.First, c.LeadersTerm),
		Arrows: []Arrow{{From: c.Leader, To: c.Follower, Label: c.Sent}}}
}

// NeverCommitted begins a sentence about entries that were deleted.
func (c Conflict) NeverCommitted() string {
	return Agree(int(c.Last-c.First+1), "It was", "They were") + " never committed"
}

// DeletesForSnapshot is the step of a follower that has got a snapshot.
func (n Names) DeletesForSnapshot(follower, leader int, first, last uint64) Step {
	return Step{Head: fmt.Sprintf("%s deletes its %s", n[follower], Entries(first, last)),
		Why:    fmt.Sprintf("it replaces its log with the snapshot from %s", n[leader]),
		Arrows: []Arrow{{From: leader, To: follower, Label: "snapshot"}}}
}

// Logs has what [Logs.OldEntry] must know of all machines.
type Logs struct {
	Voters    []int
	TermAt    func(machine int, index uint64) uint64 // 0 if the machine has no entry there
	Committed uint64                                 // the highest index that any machine has known to be committed
}

// OldEntry returns the last entry of a leader that a majority has stored, if it is of an earlier term
// and not committed: the case of figure 8 of the Raft paper. The leader's log ends at the index "last".
func (l Logs) OldEntry(leader int, term, last uint64) (entry End, found bool) {
	const configuration = 1 // all machines start with this entry, which no leader has sent
	for index := last; index > max(l.Committed, configuration); index-- {
		entry, stored := End{index, l.TermAt(leader, index)}, 0
		if entry.Term == 0 {
			break
		}
		for _, voter := range l.Voters {
			if l.TermAt(voter, index) == entry.Term {
				stored++
			}
		}
		if stored > len(l.Voters)/2 {
			return entry, entry.Term < term
		}
	}
	return End{}, false
}

// MayNotCount is the step of a leader that has such an entry.
func (n Names) MayNotCount(leader int, term uint64, entry End) Step {
	s := Step{Head: fmt.Sprintf("A majority has entry %d, but %s cannot commit it yet", entry.Index, n[leader]),
		Why: fmt.Sprintf("the entry is from term %d, and %s is leader in term %d", entry.Term, n[leader], term)}
	return s.And("The entry can only be committed along with a later entry from the leader's own term.")
}

// Deposed is the step of a leader that gets a message of a later term.
func (n Names) Deposed(leader int, term uint64, by int, later uint64) Step {
	return Step{Head: n[leader] + " steps down",
		Why:    fmt.Sprintf("it was leader in term %d, but a message from %s carries term %d", term, n[by], later),
		Arrows: []Arrow{{From: by, To: leader, Label: fmt.Sprintf("term %d", later)}}}
}

// GivesUp is the step of a leader that steps down without such a message. The parameter "silent" says
// for how long no majority has answered it; 0 means that this is not the cause.
func (n Names) GivesUp(leader int, silent time.Duration) Step {
	s := Step{Head: n[leader] + " steps down"}
	if silent > 0 {
		s.Why = fmt.Sprintf("it has not heard from a majority for %d ms", silent.Milliseconds())
	}
	return s
}
