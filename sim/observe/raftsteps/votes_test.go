package raftsteps

import (
	"strings"
	"testing"

	"github.com/hashicorp/raft"
)

// TestLogsAreComparedByTermFirst follows §5.4.1 of the Raft paper: the length counts only if the last terms are equal.
func TestLogsAreComparedByTermFirst(t *testing.T) {
	voter := End{Index: 5, Term: 3}
	for _, test := range []struct {
		asker  End
		reason Reason
		words  string
	}{
		{End{Index: 9, Term: 2}, LogBehind, "is older"},
		{End{Index: 4, Term: 4}, LogFits, "is newer"},
		{End{Index: 4, Term: 3}, LogBehind, "is shorter"},
		{End{Index: 6, Term: 3}, LogFits, "is longer"},
		{voter, LogFits, "the same entry"},
	} {
		r := Request{Asker: "a", Term: 6, VoterTerm: 6, AskerEnd: test.asker, VoterEnd: voter, Disk: raft.NewInmemStore()}
		reason, _ := r.Reason()
		why := Names{"A", "B"}.Votes(Vote{Voter: 1, Reason: reason, AskerEnd: test.asker, VoterEnd: voter}).Why
		if reason != test.reason || !strings.Contains(why, test.words) {
			t.Errorf("%+v asks %+v: %s, %q; want %s, %q", test.asker, voter, reason, why, test.reason, test.words)
		}
	}
}
