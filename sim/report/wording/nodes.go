package wording

import (
	"fmt"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/text"
)

// Stopped says how a node that answers nobody is: "paused" or "down".
func Stopped(isPaused bool) string {
	if isPaused {
		return "paused"
	}
	return "down"
}

// OfNode words a read, a snapshot, a change of the voters or what a resumed leader does, and returns "" for any other item.
// It also reports whether Raft did that by itself, and not for a step.
func (w Words) OfNode(it *sim.Item) (told string, isRafts bool) {
	node := func() string { return w.WhoseAmid(it.Capital) + " node" }
	switch s := it.Snapshot; {
	case it.Kind == sim.ItemSkipped:
		return "skipped: " + it.Text + terse.Only(it.Failed != "", ", because "+it.Failed), false
	case it.Kind == sim.ItemStillLeads:
		return fmt.Sprintf("%s still believes that it leads, in term %d", node(), it.RaftTerm), true
	case it.Kind == sim.ItemStepsDown:
		return node() + " steps down", true
	case it.Kind == sim.ItemVoters:
		return fmt.Sprintf("the voters are now %s; a quorum is %d of %d", w.ListAmid(it.Voters), len(it.Voters)/2+1, len(it.Voters)), true
	case it.Read != nil:
		return w.read(it), false
	case it.Kind == sim.ItemSnapshot && s == nil:
		return node() + " takes NO snapshot: " + it.Failed, false
	case s == nil:
		return "", false
	case s.Installed > 1:
		return fmt.Sprintf("%s installs %d snapshots from the leader, the last up to index %d", node(), s.Installed, s.Index), true
	case s.Installed == 1:
		return fmt.Sprintf("%s installs the leader's snapshot, up to index %d", node(), s.Index), true
	case s.KeptFrom > 0:
		return fmt.Sprintf("%s takes a snapshot up to index %d, and keeps its log from index %d", node(), s.Index, s.KeptFrom), false
	default:
		return fmt.Sprintf("%s takes a snapshot up to index %d, and compacts its log", node(), s.Index), false
	}
}

// LabelOfNode returns the label of a read or a snapshot on a node's lane, and "" for any other item.
func LabelOfNode(it *sim.Item) string {
	switch {
	case it.Read != nil:
		return it.Read.Result + " read"
	case it.Kind == sim.ItemInstalled:
		return "installs a snapshot"
	case it.Kind != sim.ItemSnapshot:
		return ""
	case it.Snapshot == nil:
		return "takes no snapshot"
	}
	return "takes a snapshot"
}

// TransferBegins words a step "chair" whose election is still under way. Another item says who wins that.
func (w Words) TransferBegins(it *sim.Item) string {
	return "a transfer of the leadership to " + w.WhoseAmid(it.Fault.Capitals[0]) + " node begins"
}

func (w Words) read(it *sim.Item) string {
	r := it.Read
	subject := "linearizable"
	if r.Local {
		subject = "local"
	}
	subject += " read from " + w.WhoseAmid(it.Capital) + " node"
	switch r.Result {
	case model.ReadFresh:
		return subject + " is fresh"
	case model.ReadFailed:
		return subject + " FAILS: " + it.Failed
	}
	if r.Example == nil {
		return subject + " is STALE: it lacks the charter or a committed deadline"
	}
	lacks := text.Count(r.Missed, "committed move") + "," + terse.Only(r.Missed > 1, " such as")
	return subject + " is STALE: it lacks " + lacks + " " + w.loggedMove(r.Example)
}

// loggedMove names a move of a log: "South's veto of truce".
func (w Words) loggedMove(e *sim.LoggedMove) string {
	m := terms.Move{Capital: e.Capital, Verb: e.Verb, Plan: e.Plan}
	noun := MoveNoun(&m) // the entry names no term or obligation
	if MakesText(&m) || m.IsAnswer() {
		noun = w.Noun(&m, w.Plan)
	}
	return w.WhoseAmid(m.Capital) + " " + noun
}
