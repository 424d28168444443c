package stress

import (
	"fmt"
	"slices"
	"sync"
)

// The model says for each capital whether it can be down throughout, and Raft checks each yes. In a file without
// faults, followers that make the same moves are alike to Raft. So one run checks all of them.

// partOf describes all that Raft sees of a capital in the run without a fault.
func (t *tester) partOf(id string) string {
	part := fmt.Sprint(t.file.Scenario.Charter.Capital(id).VotesInRaft(), id == t.voters()[0])
	for i := range t.base.Record {
		if e := &t.base.Record[i]; e.Move.Capital == id {
			part += fmt.Sprintln(e.Move.Verb, e.Move.Plan, e.Move.Version, int64(e.Move.Time), e.Result.Code)
		}
	}
	return part
}

// isCheckedByPeer reports whether Raft has shown that a capital with the target's part can be down throughout.
// The model must have said so of the target.
func (s *search) isCheckedByPeer() (bool, error) {
	file := s.file.Scenario
	if s.noSavings || file.HasFaults() || file.ChangesMembers() || slices.ContainsFunc(file.Script, readsNodes) {
		return false, nil
	}
	part := s.partOf(s.capital)
	check, _ := s.ofParts.LoadOrStore(part, sync.OnceValues(func() (bool, error) {
		peer := s.firstPeer(part)
		run, err := s.tryUnwritten(downThroughout(peer))
		return err == nil && s.canDoWithout(peer, run.Report), err
	}))
	return check.(func() (bool, error))()
}

// firstPeer returns the first capital with a part that the model can do without. Every search with that
// part gets the same capital, so the result does not depend on which of them asks first.
func (s *search) firstPeer(part string) string {
	for _, c := range s.file.Scenario.Charter.Capitals {
		if s.partOf(c.ID) != part {
			continue
		}
		if r := s.modelled(downThroughout(c.ID)); r != nil && s.canDoWithout(c.ID, r) {
			return c.ID
		}
	}
	return s.capital
}
