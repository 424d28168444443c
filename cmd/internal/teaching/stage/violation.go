package stage

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// violation is a property of figure 3 that has failed. Its step states the violation first, and then the cause.
type violation struct {
	property string
	step     raftsteps.Step
	nodes    []int  // all that the step names
	index    uint64 // the first offending one; 0 for Election Safety
	term     uint64 // of the committed or applied entry at that index, if the property is about one
}

func newViolation(property, how string, nodes ...int) *violation {
	return &violation{property: property, step: raftsteps.Step{Head: property + " is violated", Why: how}, nodes: nodes}
}

func (v *violation) add(format string, args ...any) { v.step = v.step.And(format, args...) }

// isHeldBy reports whether a node's log has the entry that the violation is about.
func (v *violation) isHeldBy(n state) bool { return v.term > 0 && n.termAt(v.index) == v.term }

// lapse is a moment at which the missing rule would have acted on the entries of a log.
type lapse struct {
	node        int
	before      state
	first, last uint64 // the entries that the node lost, or left unchecked
}

// showViolation completes the last frame of a run.
func (s *Stage) showViolation(f *Frame, v *violation) {
	named := s.those(func(c int) bool { return slices.Contains(v.nodes, c) })
	f.Violates, f.End = v.property, v.step.Text()
	f.Violation = &Violation{Head: v.step.Head, Rest: v.step.Rest(), Nodes: named, Index: v.index}
	switch {
	case v.index >= f.First+s.columns: // crashes have left all logs shorter
		f.showFrom(s, v.index-s.columns+1)
	case v.index > 0:
		f.show(s, v.index)
	}
}

func (s *Stage) explainTwoLeaders(term uint64, a, b int) *violation {
	how := fmt.Sprintf("a term may have at most one leader, but %s were both elected in term %d", s.names.List([]int{a, b}), term)
	v := newViolation(electionSafety, how, a, b)
	twice := s.those(func(c int) bool { return s.safety.hasVoted(term, c, a) && s.safety.hasVoted(term, c, b) })
	s.blame(v, twice, fmt.Sprintf("%s voted twice in term %d, because %s forgot its first vote in a crash",
		raftsteps.Agree(len(twice), "has", "have"), term, raftsteps.Agree(len(twice), "it", "each")))
	return v
}

// explainUnequalLogs names the shared entry that is nearest to the differing one, so that both are usually in view.
func (s *Stage) explainUnequalLogs(a, b int, index uint64) *violation {
	shared := index
	for s.shown[a].termAt(shared) != s.shown[b].termAt(shared) {
		shared++
	}
	how := fmt.Sprintf("%s both have an entry %d from term %d, so their logs must be identical up to there, "+
		"but they differ at entry %d", s.names.List([]int{a, b}), shared, s.shown[a].termAt(shared), index)
	v := newViolation(logMatching, how, a, b)
	v.index = index
	s.blameLapses(v)
	if shared >= index+s.columns {
		v.add("Entry %d is beyond the columns shown.", shared)
	}
	return v
}

func (s *Stage) explainIncompleteLeader(w win, committed commitment, index uint64) *violation {
	how := fmt.Sprintf("entry %d was committed in term %d, so every later leader must have it, but %s won term %d without it",
		index, committed.term, s.names[w.leader], w.term)
	v := newViolation(leaderCompleteness, how, w.leader)
	v.index, v.term = index, committed.log[index-1].term
	if s.off == restriction {
		voters := s.those(func(c int) bool { return slices.Contains(s.safety.blindVotes, ballot{w.term, c, w.leader}) })
		s.blame(v, voters, fmt.Sprintf("voted for %s without comparing logs", s.names[w.leader]))
	} else {
		s.blameLapses(v)
	}
	s.addIfLost(v)
	knowsOfCommit := func(n state) bool { return n.commit >= index && v.isHeldBy(n) }
	if !slices.ContainsFunc(s.shown, knowsOfCommit) {
		stored := "it"
		if v.term != committed.term {
			stored = "a later entry"
		}
		v.add("The entry counts as committed because a majority stored %s in term %d, although no node knows that.",
			stored, committed.term)
	}
	return v
}

func (s *Stage) explainUnequalMachines(first, second application, index uint64) *violation {
	how := fmt.Sprintf("all nodes must apply the same entry at index %d, but %s applied one from term %d, and %s one from term %d",
		index, s.names[first.by], first.term, s.names[second.by], second.term)
	v := newViolation(stateMachineSafety, how, first.by, second.by)
	v.index, v.term = index, first.term
	s.blameLapses(v)
	s.addIfLost(v)
	return v
}

func (s *Stage) addIfLost(v *violation) {
	if !slices.ContainsFunc(s.shown, v.isHeldBy) {
		v.add("No log still has entry %d from term %d.", v.index, v.term)
	}
}

// blameLapses names the nodes that lost the offending entry, or left it unchecked.
func (s *Stage) blameLapses(v *violation) {
	var nodes []int
	for _, l := range s.safety.lapses {
		coversIndex := l.first <= v.index && v.index <= l.last
		if coversIndex && (s.off == consistency || v.isHeldBy(l.before)) {
			nodes = append(nodes, l.node)
		}
	}
	if s.off == consistency {
		s.blame(v, nodes, "accepted a request without checking prevLogTerm")
	} else {
		s.blame(v, nodes, "lost the unsaved entry in a crash")
	}
}

// blame adds what some nodes did, if there are any.
func (s *Stage) blame(v *violation, nodes []int, did string) {
	if len(nodes) > 0 {
		v.add("%s %s.", s.names.List(nodes), did)
		v.nodes = append(v.nodes, nodes...)
	}
}
