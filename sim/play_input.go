package sim

import (
	"errors"
	"fmt"
	"runtime"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/model"
)

// checkComplete says what a run would miss in a scenario that a program has filled in itself.
// It asks for much less than the parser does, so that every scenario that can be played is played.
func checkComplete(s *model.Scenario, on Backend) error {
	if s == nil {
		return errors.New("it is nil")
	}
	if err := s.Charter.Validate(); err != nil {
		if all, isSeveral := err.(interface{ Unwrap() []error }); isSeveral {
			err = all.Unwrap()[0] // one problem keeps the message on one line
		}
		return fmt.Errorf("its charter is not valid (%w)", err)
	}
	if len(s.Parties) < len(s.Charter.Capitals) {
		return fmt.Errorf("it has %d capitals, but %d entries in Parties", len(s.Charter.Capitals), len(s.Parties))
	}
	for i := range s.Script {
		if err := checkStep(s, &s.Script[i], on); err != nil {
			return fmt.Errorf("the step Script[%d] %w", i, err)
		}
	}
	return nil
}

func checkStep(s *model.Scenario, step *model.Step, on Backend) error {
	switch {
	case step.At == nil && step.When == nil:
		return errors.New("has neither At nor When")
	case step.At != nil && step.At.Min > s.Horizon && !s.RunsOn: // it is never played
		return nil
	case len(step.By) > 0 && step.Move == nil:
		return errors.New("has By, but no Move")
	}
	named := step.By
	if step.Fault != nil && on != Direct {
		named = slices.Concat(named, capitalsIn(step.Fault))
	}
	for _, id := range named {
		if s.Charter.Capital(id) == nil {
			return fmt.Errorf("names the capital %q, which the charter does not have", id)
		}
	}
	return nil
}

// capitalsIn returns the ids that a fault names, without the word that stands for the leader.
func capitalsIn(f *model.Fault) []string {
	ids := slices.Concat(f.Capitals, slices.Concat(f.Sides...))
	for _, l := range f.Links {
		ids = append(ids, l.From, l.To)
	}
	return slices.DeleteFunc(ids, func(id string) bool { return id == model.Leader })
}

// Unsupported returns an error if a back end cannot play or check a part of a scenario. [Play] returns it before the run starts.
func Unsupported(s *model.Scenario, on Backend) error {
	if all := UnsupportedParts(s, on); len(all) > 0 {
		return all[0]
	}
	return nil
}

// UnsupportedParts lists all that a back end cannot play or check in a scenario.
func UnsupportedParts(s *model.Scenario, on Backend) (all []*UnsupportedError) {
	refuse := func(isUsed bool, pos model.Position, what, why string) {
		if isUsed {
			all = append(all, &UnsupportedError{On: on, Line: s.LineInFile(pos.Line), What: what, Why: why})
		}
	}
	for i := range s.Script {
		if f := s.Script[i].Fault; f != nil {
			what, why := UnsupportedFault(f, on)
			refuse(what != "", s.Script[i].Pos, what, why)
		}
	}
	if on != Cluster {
		return all
	}
	const isFixed = "a real node has fixed settings for snapshots"
	m, noLine := &s.Machines, model.Position{}
	refuse(s.ChangesMembers(), noLine, `"founder: false", "admit" or "expel"`, "a script cannot add or remove real nodes")
	refuse(m.NoPreVote, noLine, `"pre_vote: false"`, "a real node always uses pre-vote")
	refuse(m.SnapshotThreshold > 0, noLine, `"snapshot_threshold"`, isFixed)
	refuse(m.SnapshotInterval > 0 && m.SnapshotThreshold == 0, noLine, `"snapshot_interval"`, isFixed) // a threshold implies one
	refuse(m.TrailingLogs != nil, noLine, `"trailing_logs"`, isFixed)
	for _, e := range (&model.Expectation{All: s.Expect}).Leaves() {
		refuse(e.Raft != nil && e.Raft.Installed != nil, e.Pos, `"snapshots_installed"`, "a real node does not count them")
	}
	return all
}

// UnsupportedFault names the part of a fault that a back end cannot play, and says why. Both are "" if it can play all.
func UnsupportedFault(f *model.Fault, on Backend) (what, why string) {
	switch {
	case on == Wall && f.Kind == model.FaultPause:
		return `"pause"`, "Raft's timers cannot be stopped in real time"
	case on != Cluster:
	case f.Kind == model.FaultPause && runtime.GOOS == "windows":
		return `"pause"`, "Windows has no signal that pauses a process"
	case f.Kind == model.FaultSnapshot:
		return `"snapshot"`, "a real node keeps its recent entries after a snapshot, so no other node would need one"
	case f.Jitter > 0:
		return `a range under "by"`, "a real node delays all messages on a link alike"
	case f.LosesEntries:
		return `a cut with "only: entries"`, "a real node cuts a link for all messages"
	}
	return "", ""
}

// UnsupportedError says what a back end cannot do. The simulated nodes of [Virtual] can do everything.
type UnsupportedError struct {
	On        Backend
	Line      int // in the file; 0 if it is not known
	What, Why string
}

func (e *UnsupportedError) Error() string {
	return e.For("--on "+string(e.On)) + "; run without --on " + string(e.On)
}

// For words the error for a back end that the user knows by another name, and gives no advice.
func (e *UnsupportedError) For(backEnd string) string {
	where := terse.Only(e.Line > 0, fmt.Sprintf("line %d: ", e.Line))
	return fmt.Sprintf("%s%s does not support %s: %s", where, backEnd, e.What, e.Why)
}
