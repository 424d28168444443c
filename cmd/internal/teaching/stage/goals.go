package stage

import (
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// The goals and dead ends of the puzzles. They read the nodes, since a frame has only a part of each log.

const (
	firstTerm = 2 // in which London leads at the start
	contested = 4 // the first index after the proposal; London's veto goes there

	proposed, amended = "20 km", "10 km"
)

func atLeast(text string, n, of int) Tick {
	return Tick{Text: text, Held: n >= of, Now: fmt.Sprintf("%d of %d", n, of)}
}

func (t Tick) once() Tick {
	t.stays = true
	return t
}

func (s *Stage) count(is func(state) bool) (n int) {
	for _, node := range s.shown {
		if is(node) {
			n++
		}
	}
	return n
}

func hasVeto(n state) bool { return n.termAt(contested) == firstTerm }

func holdsAmendment(n state) bool { return n.Holds != nil && n.Holds.Buffer == amended }

// committedTerm returns the term of the contested entry once a node has known it to be committed, and else 0.
func (s *Stage) committedTerm() uint64 {
	if len(s.plan.termOf) < contested {
		return 0
	}
	return s.plan.termOf[contested-1]
}

func (s *Stage) latestTerm() (term uint64) {
	for _, n := range s.shown {
		term = max(term, n.term)
	}
	return term
}

func (s *Stage) leads(c int) Tick {
	return Tick{Text: s.names[c] + " is a leader", Held: s.shown[c].role == raft.Leader}
}

func kyivCommits(s *Stage) []Tick {
	n, leads := s.shown[kyiv], s.leads(kyiv)
	return []Tick{
		leads,
		{Text: "Kyiv commits an entry from its own term", Held: leads.Held && n.termAt(n.commit) == n.term},
	}
}

func deposedWithoutVotes(s *Stage) []Tick {
	unspent := s.those(func(c int) bool { return c != kyiv && s.shown[c].vote == raftsteps.Nobody })
	return []Tick{
		{Text: "There is no leader", Held: len(s.leaders()) == 0},
		atLeast("All nodes are past term 2", s.count(func(n state) bool { return n.term > firstTerm }), 3),
		atLeast("London and Paris have not voted", len(unspent), 2),
	}
}

func splitInThree(s *Stage) []Tick {
	term := max(s.latestTerm(), firstTerm+1)
	votes, all, most := map[int]int{}, 0, 0
	for _, n := range s.shown {
		if n.term == term && n.vote != raftsteps.Nobody {
			votes[n.vote]++
			all++
			most = max(most, votes[n.vote])
		}
	}
	return []Tick{
		{Text: "A new term has exactly three candidates", Held: len(votes) == 3, Now: fmt.Sprint("now ", len(votes))},
		atLeast("All nodes have voted in that term", all, 5),
		{Text: "No candidate gets three votes", Held: most < 3, Now: fmt.Sprint("most: ", most)},
	}
}

func threeLeaders(s *Stage) []Tick {
	return []Tick{atLeast("Three nodes are leaders", len(s.leaders()), 3)}
}

func committedUnknown(s *Stage) []Tick {
	left := len(s.queue) + len(s.held)
	return []Tick{
		atLeast("The veto is in all logs", s.count(hasVeto), 5),
		{Text: "London is leader, with commit index 3", Held: s.leads(london).Held && s.committedTerm() == 0},
		{Text: "No messages are in flight", Held: left == 0, Now: fmt.Sprint(left, " left")},
	}
}

func commitIsKnown(s *Stage) string {
	if s.committedTerm() == 0 {
		return ""
	}
	return "A leader has learned that a majority has stored the veto entry, and has marked it as committed."
}

func vetoSaved(s *Stage) []Tick {
	copies := fmt.Sprintf("in %d of 5 logs", s.count(hasVeto))
	return []Tick{{Text: "A leader commits the veto", Held: s.committedTerm() == firstTerm, Now: copies}, s.leads(paris)}
}

func vetoIsReplaced(s *Stage) string {
	if s.committedTerm() <= firstTerm {
		return ""
	}
	return "A different entry 4 is committed, so the veto can never take effect."
}

func shorterLogWins(s *Stage) []Tick {
	voted := Tick{Text: "London votes for another node"}
	leads := Tick{Text: "That node wins the election"}
	shorter := Tick{Text: "The winner's log is shorter than London's"}
	if l := s.shown[london]; l.vote != london && l.vote != raftsteps.Nobody {
		n := s.shown[l.vote]
		voted.Held, voted.Now = true, s.names[l.vote]
		leads.Held = n.is(raft.Leader, l.term)
		shorter.Held, shorter.Now = n.last() < l.last(), fmt.Sprint(n.last(), " to ", l.last())
	}
	return []Tick{voted, leads, shorter}
}

func newestLeaderIsStale(s *Stage) []Tick {
	term := s.latestTerm()
	hasHeard := func(n state) bool { return n.Move.Fate == recorded }
	isStale := func(n state) bool { return n.is(raft.Leader, term) && n.Holds != nil && n.Holds.Buffer == proposed }
	return []Tick{
		{Text: "A client is told the amendment is recorded", Held: s.count(hasHeard) > 0},
		{Text: "The newest leader's buffer is still 20 km", Held: s.count(isStale) > 0},
	}
}

func noStaleRead(s *Stage) string {
	canHear := func(n state) bool { return n.Move.Fate == waiting || n.Move.Fate == recorded }
	switch {
	case s.count(holdsAmendment) == len(s.nodes):
		return "All nodes have applied the amendment, so none can be stale."
	case s.amendments == 0:
		return ""
	case s.count(canHear) == 0:
		return "The client has stopped waiting for a response, and this puzzle does not allow retries."
	case !s.amendmentExists():
		return "The only amendment was lost, and this puzzle does not allow retries."
	}
	return ""
}

func settledByRetry(s *Stage) []Tick {
	l := s.shown[london]
	countsUnknown := l.Move.Fate == unknown && s.count(holdsAmendment) > 0
	hasRepeat := slices.ContainsFunc(l.log[:min(l.commit, l.last())], func(e entry) bool { return e.isRepeat })
	return []Tick{
		Tick{Text: "First: the amendment is applied but its client sees “unknown”", Held: countsUnknown}.once(),
		{Text: "London knows a duplicate is committed", Held: hasRepeat},
		{Text: "London's client is told “recorded”", Held: l.Move.Fate == recorded},
	}
}

func answeredTooEarly(s *Stage) string {
	if s.shown[london].Move.Fate != recorded || s.verdict.Ticks[0].Held {
		return ""
	}
	return "The client has received a response, so it already knows the amendment's result."
}

func vetoErased(s *Stage) []Tick {
	return []Tick{
		atLeast("First: the veto is in three logs", s.count(hasVeto), 3).once(),
		{Text: "Then: a different entry 4 is committed", Held: s.committedTerm() > firstTerm},
	}
}

func decidedTooEarly(s *Stage) string {
	switch s.committedTerm() {
	case 0:
		if s.isVetoSafe() {
			return "A majority has stored the veto entry, and no node without it can be elected now."
		}
		return ""
	case firstTerm:
		return "The veto is committed, so every later leader has it."
	}
	return "A different entry 4 was committed before the veto reached three logs."
}

func twoWinners(s *Stage) []Tick {
	ticks := []Tick{{Text: "A node wins a new term"}, {Text: "Another node wins the same term"}}
	for i, w := range s.safety.lastWins() {
		if w.term > firstTerm {
			ticks[i].Held, ticks[i].Now = true, fmt.Sprintf("%s, term %d", s.names[w.leader], w.term)
		}
	}
	return ticks
}

// breaksRaft is the goal of a puzzle without a rule. Play ends at any violation, so any violation must solve it.
// The text says what the missing rule would have prevented, which precedes every violation.
func breaksRaft(waived string) func(*Stage) []Tick {
	return func(s *Stage) []Tick {
		violated := Tick{Text: "Then: a property of figure 3 is violated"}
		if s.hasEnded() {
			violated.Held, violated.Now = true, s.safety.violation.property
		}
		return []Tick{{Text: "First: " + waived, Held: s.safety.wasWaived}, violated}
	}
}

// hasCommitted reports whether a log has a committed entry of which something is true.
func (s *Stage) hasCommitted(is func(index uint64, e entry) bool) bool {
	for _, n := range s.shown {
		for i, e := range n.log {
			if index := uint64(i + 1); s.plan.isCommitted(index, e.term) && is(index, e) {
				return true
			}
		}
	}
	return false
}

// twoCommit counts copies, since a leader could otherwise commit with the responses of nodes that have crashed since.
func twoCommit(s *Stage) []Tick {
	isVetoOfTwo := func(index uint64, e entry) bool {
		return e.move.Verb == terms.VerbVeto && s.count(func(n state) bool { return n.termAt(index) == e.term }) == 2
	}
	return []Tick{
		atLeast("Three nodes are down", s.count(func(n state) bool { return n.role == raft.Shutdown }), 3),
		{Text: "A committed veto is in only two logs", Held: s.hasCommitted(isVetoOfTwo)},
	}
}

func removalUndone(s *Stage) []Tick {
	counting := s.count(func(n state) bool { return n.counts(washington) })
	removed := atLeast("First: Washington's removal is in two logs", len(s.nodes)-counting, 2).once()
	restored := Tick{Text: "Then: all nodes count Washington again"}
	if wasRemoved := s.verdict != nil && s.verdict.Ticks[0].Held; wasRemoved || removed.Held {
		restored = atLeast(restored.Text, counting, len(s.nodes))
	}
	return []Tick{removed, restored}
}

func removalIsCommitted(s *Stage) string {
	if !s.hasCommitted(func(_ uint64, e entry) bool { return !e.members.has(washington) }) {
		return ""
	}
	return "Washington's removal is committed, so every later leader has it."
}

func vetoNeverStored(s *Stage) []Tick {
	n := s.shown[kyiv]
	stores := slices.ContainsFunc(n.kept(), func(e entry) bool { return e.move.Verb == terms.VerbVeto })
	hasStored := s.verdict != nil && !s.verdict.Ticks[1].Held
	return []Tick{
		{Text: "A veto has stopped the plan in Kyiv's state", Held: n.Holds != nil && n.Holds.Standing == stopped},
		{Text: "No veto has ever been in Kyiv's log", Held: !stores && !hasStored},
	}
}

func vetoWasStored(s *Stage) string {
	if s.verdict.Ticks[1].Held {
		return ""
	}
	return "Kyiv has stored a veto as an entry of its log."
}

func emptyLogWins(s *Stage) []Tick {
	wins := Tick{Text: "A node wins with an empty log"}
	voted := Tick{Text: "A voter for it has three or more entries"}
	behind := Tick{Text: "That voter lacks an entry of the snapshot"}
	for _, c := range s.leaders() {
		if !s.nodes[c].wonEmpty {
			continue
		}
		wins.Held, wins.Now = true, s.names[c]
		winner := s.shown[c]
		for _, other := range s.others(c) {
			n := s.shown[other]
			if isVoter := n.term == winner.term && n.vote == c; isVoter && len(n.kept()) >= 3 {
				voted.Held = true
				behind.Held = behind.Held || n.last() < winner.snapshot.Index
			}
		}
	}
	return []Tick{wins, voted, behind}
}
