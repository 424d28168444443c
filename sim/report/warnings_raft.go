package report

import (
	"fmt"
	"slices"
	"time"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// followerPatience is the longest time that a simulated follower waits for its leader: hashicorp/raft
// looks every one to two seconds whether it has heard nothing for a second.
const followerPatience = 3 * time.Second

// badLinks are the faults that act only on the messages that are sent while they last.
var badLinks = []model.FaultKind{model.FaultCut, model.FaultHold, model.FaultSlow, model.FaultDrop}

// ofShortFaults warns of faults that may be over before a follower notices them: of an isolation if the file tests
// elections, and of a bad link that no move has tried if the file has any expectation about Raft.
func (w warner) ofShortFaults(r *sim.Report) (all []Warning) {
	expected := &model.Expectation{All: w.Scenario.Expect}
	if r.On != string(sim.Virtual) || !expected.AboutNodes() {
		return nil
	}
	hasTimerTest := slices.ContainsFunc(expected.Leaves(), testsTimers)
	for i := range r.Timeline {
		it := &r.Timeline[i]
		isTestedIsolation := hasTimerTest && isPlayedFault(it, model.FaultIsolate, model.FaultPartition)
		if it.Pos.Line == 0 || !isTestedIsolation && !isPlayedFault(it, badLinks...) { // a sweep's random faults have no line
			continue
		}
		end, isQuiet := quietUntil(r, i)
		passed := (end - it.RaftAt).Truncate(100 * time.Millisecond)
		if !isQuiet || passed >= followerPatience {
			continue
		}
		told := fmt.Sprintf("only %.1f s of Raft time passed during this fault, "+
			"and a follower needs up to %.0f s to time out", passed.Seconds(), followerPatience.Seconds())
		cure := `to let Raft time pass, set "settle: 5s" in this step`
		all = append(all, Warning{w.Scenario.LineInFile(it.Pos.Line), told, cure})
	}
	return all
}

// testsTimers reports whether the result of an expectation can depend on whether a follower times out.
func testsTimers(e model.Expectation) bool {
	if e.Raft != nil {
		return e.Raft.Term != nil || slices.Contains(e.Raft.Roles, "candidate")
	}
	return e.Elections != nil && e.Elections.Max == 1
}

func isPlayedFault(it *sim.Item, kinds ...model.FaultKind) bool {
	return it.Kind == sim.ItemFault && it.Failed == "" && slices.Contains(kinds, it.Fault.Kind)
}

// quietUntil returns a Raft time by which the fault at a place of the timeline is over.
// It returns false if an election or a "timeout" comes first, if a move tries a bad link, or if a repair may have ended
// only a part of the fault.
func quietUntil(r *sim.Report, place int) (time.Duration, bool) {
	begin := &r.Timeline[place]
	for _, it := range r.Timeline[place+1:] {
		switch {
		case it.Kind == sim.ItemElection, isPlayedFault(&it, model.FaultTimeout):
			return 0, false
		case it.Move != nil && isPlayedFault(begin, badLinks...):
			return 0, false
		case it.Kind == sim.ItemFault && it.Failed == "" && it.Fault.Kind.Ends(begin.Fault.Kind):
			hasAllNodes := it.Fault.Capitals == nil || slices.Equal(it.Fault.Capitals, begin.Fault.Capitals)
			hasSameLinks := it.Fault.Links != nil && slices.Equal(it.Fault.Links, begin.Fault.Links)
			isWhole := it.Fault.Links == nil && hasAllNodes || hasSameLinks
			return it.RaftAt, isWhole || it.Pos == begin.Pos
		}
	}
	return r.RaftTime, true
}

// ofSnapshots warns if a run has passed its snapshot_threshold, and has still not tested catching up from a snapshot.
func (w warner) ofSnapshots(r *sim.Report) []Warning {
	s := w.Scenario
	threshold := s.Machines.SnapshotThreshold
	hasPassed := threshold > 0 && len(r.Record) > 0 && r.Record[len(r.Record)-1].Index >= threshold
	isInstall := func(it sim.Item) bool { return it.Kind == sim.ItemInstalled }
	counts := func(e model.Expectation) bool { return e.Raft != nil && e.Raft.Installed != nil }
	isTested := slices.ContainsFunc((&model.Expectation{All: s.Expect}).Leaves(), counts)
	if r.On != string(sim.Virtual) || !hasPassed || isTested || slices.ContainsFunc(r.Timeline, isInstall) {
		return nil
	}
	at, _ := w.places().At("machines", "snapshot_threshold")
	told := "the log passed snapshot_threshold, but no node installed a snapshot from a leader"
	cure := `a node needs one only if the leader has compacted entries that it lacks: ` +
		`add a step with "snapshot: leader" while a node is behind, and expect "snapshots_installed"`
	return []Warning{{s.LineInFile(at.Line), told, cure}}
}
