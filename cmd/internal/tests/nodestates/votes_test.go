package nodestates_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// heldAt is what a machine held at the end of an instant.
type heldAt struct {
	Own
	Ballot
}

func (h heldAt) end() sim.LogEnd {
	end := sim.LogEnd{Index: h.Snapshot, Term: h.SnapshotTerm}
	for index, term := range h.Log {
		if index >= end.Index {
			end = sim.LogEnd{Index: index, Term: term}
		}
	}
	return end
}

// agrees reports whether the reason of a vote is true of what its voter held.
func agrees(e *sim.Event, voter heldAt) bool {
	v, own := e.Vote, voter.end()
	behind := v.Asker.Term < own.Term || v.Asker.Term == own.Term && v.Asker.Index < own.Index
	if v.Voter != own || v.Term != voter.Term || v.Granted != (v.Reason == sim.VoteLogFits) {
		return false
	}
	switch v.Reason {
	case sim.VoteNotYet:
		return voter.NoVote
	case sim.VoteHasLeader:
		return voter.Leader == v.Other && v.Other != "" && v.Other != e.To
	case sim.VoteOldTerm:
		return voter.Term > e.RaftTerm
	case sim.VoteNoVoter:
		return true // the samples have no configurations
	case sim.VoteGiven:
		return !v.Pre && voter.VotedIn == e.RaftTerm && voter.VotedFor == v.Other && v.Other != e.To
	case sim.VoteLogBehind:
		return behind
	case sim.VoteLogFits:
		return !behind && voter.Term <= e.RaftTerm && (v.Pre || voter.VotedIn == e.RaftTerm && voter.VotedFor == e.To)
	}
	return false
}

// TestReasonsOfVotes compares each vote of runs with random faults with the logs and terms that the
// nodes held, and checks that each answer of a machine has its event.
func TestReasonsOfVotes(t *testing.T) {
	runs, seen := depth.Cases(100), map[sim.VoteReason]int{}
	if testing.Short() {
		runs = 5
	}
	for seed := range int64(runs) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s, err := scenarios.Parse("faults.yaml", []byte(faultyScenario(seed)))
			if err != nil {
				t.Fatal(err)
			}
			var events []sim.Event
			var unexplained []network.Message
			report, samples, err := PlaySampled(s, seed, sim.Options{Watch: func(e sim.Event) { events = append(events, e) }, Trace: func(m network.Message) {
				if (m.Kind == network.Vote || m.Kind == network.PreVote) && m.Answer && m.Event == network.Sent && (m.Failure == "" || m.Failure == network.Declined) {
					unexplained = append(unexplained, m)
				}
			}})
			if err != nil {
				t.Fatal(err)
			}
			held := func(id string, at time.Duration) heldAt {
				x := samples[slices.IndexFunc(samples, func(x Sample) bool { return x.At == at })]
				c := slices.IndexFunc(s.Parties, func(p model.Party) bool { return p.Capital == id })
				return heldAt{x.Own[c], x.Ballots[c]}
			}
			asked := map[string][]sim.LogEnd{}
			for i := range events {
				e := &events[i]
				switch e.Kind {
				case sim.EventCampaign:
					asker := held(e.Capital, e.At)
					asked[e.Capital] = append(asked[e.Capital], asker.end())
					if e.Vote.Asker != asker.end() || e.Vote.Pre != (asker.Term < e.RaftTerm) {
						t.Errorf("at %v, %s asks in term %d with %+v, but holds %+v", e.At, e.Capital, e.RaftTerm, *e.Vote, asker)
					}
				case sim.EventVote:
					seen[e.Vote.Reason]++
					unexplained = slices.DeleteFunc(unexplained, func(m network.Message) bool { return m.At == e.At && m.From == e.Capital && m.To == e.To })
					if voter := held(e.Capital, e.At); !agrees(e, voter) || !slices.Contains(asked[e.To], e.Vote.Asker) {
						t.Errorf("at %v, %s answers %s in term %d with %+v, but holds %+v", e.At, e.Capital, e.To, e.RaftTerm, *e.Vote, voter)
					}
				}
			}
			for _, m := range unexplained {
				if m.At < report.RaftTime { // after the end, the machines are stopped, and nobody watches them
					t.Errorf("this answer has no event: %+v", m)
				}
			}
		})
	}
	t.Log(seen)
	if seen[sim.VoteLogFits] == 0 || seen[sim.VoteHasLeader] == 0 || depth.IsFull() && seen[sim.VoteLogBehind] == 0 {
		t.Errorf("the runs had too few kinds of reasons: %v", seen)
	}
}
