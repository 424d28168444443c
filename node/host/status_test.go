package host

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/api"
)

func TestOnlyVotersMakeAMajority(t *testing.T) {
	for _, tt := range []struct {
		name   string
		record []api.CapitalView
		want   bool
	}{
		{"2 of 5 voters run", nil, false},
		{"2 of 3 voters run", []api.CapitalView{{ID: "a", Votes: true}, {ID: "b", Votes: true}, {ID: "c", Votes: true}, {ID: "d"}, {ID: "e", Votes: true, Expelled: true}}, true},
		{"0 of 3 voters run", []api.CapitalView{{ID: "a"}, {ID: "b"}, {ID: "c", Votes: true}}, false},
	} {
		machines := []Machine{{ID: "a", State: leader}, {ID: "b", State: follower}, {ID: "c", State: Down}, {ID: "d", State: Down}, {ID: "e", State: Down}}
		st, m := &ConferenceStatus{}, new(Client).membersBy(t.Context(), machines, tt.record, noLimit)
		if st.count(m, networkOf(m)); st.HasMajority() != tt.want {
			t.Errorf("%s: HasMajority = %t, want %t", tt.name, st.HasMajority(), tt.want)
		}
	}
}

// TestHistoryOfTheLeader checks which capitals are forked if the records of a and b belong to
// another history than those of c and d. If a record may be the right one, the advice must not be
// to rename its data folder.
func TestHistoryOfTheLeader(t *testing.T) {
	for _, tt := range []struct {
		name                   string
		states                 [4]string
		raftTerms              [4]uint64
		leader, forked, advice string
	}{
		{"only c leads", [4]string{"candidate", "candidate", leader, follower}, [4]uint64{9, 9, 5, 5}, "c", "a b", "Stop the node, rename its data directory"},
		{"only a leads", [4]string{leader, follower, "candidate", "candidate"}, [4]uint64{5, 5, 9, 9}, "a", "c d", "Stop the node, rename its data directory"},
		{"a and c lead", [4]string{leader, follower, leader, follower}, [4]uint64{7, 7, 105, 105}, "c", "a b", "First save this record"},
		{"nobody leads", [4]string{"candidate", Down, "candidate", "candidate"}, [4]uint64{9, 0, 5, 5}, "", "a", "it is not certain which record is right"},
	} {
		st := &ConferenceStatus{ReadAt: "a", Leader: "a", RaftTerm: 200} // what a forked capital says about the leader does not count
		for i, id := range []string{"a", "b", "c", "d"} {
			x := Machine{ID: id, State: tt.states[i], RaftTerm: tt.raftTerms[i]}
			if x.State != Down {
				x.History = []string{"old", "old", "new", "new"}[i]
			}
			if x.State == leader {
				x.Leader = id
			}
			st.Capitals = append(st.Capitals, x)
		}
		if tt.leader == "a" {
			st.RaftTerm = 5
		}
		st.findHistory()
		st.findLeader()
		var forked []string
		for _, x := range st.Capitals {
			if x.State == Forked {
				forked = append(forked, x.ID)
				if !strings.Contains(x.Why, tt.advice) {
					t.Errorf("%s: %s is forked: %q, want %q in the reason", tt.name, x.ID, x.Why, tt.advice)
				}
			}
		}
		if got := strings.Join(forked, " "); got != tt.forked || st.Leader != tt.leader {
			t.Errorf("%s: got the forked capitals %q and the leader %q, want %q and %q", tt.name, got, st.Leader, tt.forked, tt.leader)
		}
	}
}

func TestEqualIndexesWithUnequalHashesAreAFork(t *testing.T) {
	st := &ConferenceStatus{Voters: 5, Capitals: []Machine{{ID: "a", lastMove: 7, StateHash: "x"}, {ID: "b", lastMove: 7, StateHash: "x"}, {ID: "c", lastMove: 7, StateHash: "x"},
		{ID: "differs", Version: "other", lastMove: 7, StateHash: "y"}, {ID: "lags", lastMove: 6, StateHash: "z"}, {ID: "down"}}}
	st.compareStates()
	for _, x := range st.Capitals {
		if (x.State == Forked) != (x.ID == "differs") {
			t.Errorf("%s has the state %q: %s", x.ID, x.State, x.Why)
		}
	}
}
