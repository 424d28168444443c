package connect

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/host"
)

// TestNoMajority checks that a number of capitals is named only if the record says who votes.
func TestNoMajority(t *testing.T) {
	for known, want := range map[bool]string{true: "1 of 4 voting nodes responded (3 needed)", false: "too few nodes responded"} {
		n := &host.Network{Voters: []string{"a", "b", "c", "d"}}
		st := &host.ConferenceStatus{Network: n, Answered: 1, Voters: 4, VotersKnown: known}
		got := (&Session{Client: &host.Client{}, Config: &host.Config{}}).NoMajority(st)
		if !strings.Contains(got, want) {
			t.Errorf("VotersKnown = %t: got %q, want %q in it", known, got, want)
		}
	}
}

func TestNoRestoreIsAdvisedIfNothingIsMissing(t *testing.T) {
	n := &host.Network{BlockedElection: &host.BlockedElection{Candidates: []string{"a"}, Stale: []string{"b"}}}
	if got := (&Session{Client: &host.Client{}, Config: &host.Config{}}).RestoreText(n); got != "" {
		t.Errorf("no node is down, lost or ahead, but the advice is %q", got)
	}
}
