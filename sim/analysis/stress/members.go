package stress

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// votersAt returns the capitals whose nodes vote in Raft just before a time, in the run without an added fault.
func (t *tester) votersAt(at terms.Duration) []string {
	isOut := map[string]bool{}
	for _, id := range t.file.Scenario.Newcomers {
		isOut[id] = true
	}
	for _, e := range t.changesOfMembers() {
		if t.sinceStart(e.Time) < at {
			isOut[e.Capitals[0]] = e.Kind == terms.EventExpelled
		}
	}
	return slices.DeleteFunc(t.voters(), func(id string) bool { return isOut[id] })
}

// voterSets returns Raft's voters at the start, and after each change of members.
func (t *tester) voterSets() [][]string {
	sets := [][]string{t.votersAt(0)}
	for _, e := range t.changesOfMembers() {
		sets = append(sets, t.votersAt(t.sinceStart(e.Time)+1))
	}
	return sets
}

func (t *tester) changesOfMembers() (all []terms.Event) {
	for i := range t.base.Record {
		for _, e := range t.base.Record[i].Result.Events {
			if e.Kind == terms.EventAdmitted || e.Kind == terms.EventExpelled {
				all = append(all, e)
			}
		}
	}
	return all
}
