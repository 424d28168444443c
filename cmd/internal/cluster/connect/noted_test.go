package connect

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/record"
)

func TestAGapNeedsAQuorumThatLacksANotedEntry(t *testing.T) {
	at := func(raftTerm, index uint64) record.LogPosition {
		return record.LogPosition{RaftTerm: raftTerm, Index: index}
	}
	for _, c := range []struct {
		name, starting string
		b, c           record.LogPosition // the ends of their logs; a has noted entry 9 of Raft term 2
		history        string             // of b and c
		want           string
	}{
		{"both lack it", "b c", at(2, 8), at(2, 7), "h", "b c"},
		{"they could be faster than a", "a b c", at(2, 8), at(2, 7), "h", "b c"},
		{"one runs, and reports no Raft term", "b c", at(2, 8), at(0, 8), "h", "b c"},
		{"a longer log of an earlier leader", "b c", at(2, 8), at(1, 12), "h", "b c"},
		{"one has it", "b c", at(2, 9), at(2, 7), "h", ""},
		{"one runs, and may have it", "b c", at(0, 9), at(2, 7), "h", ""},
		{"the quorum includes a", "a c", at(2, 8), at(2, 7), "h", ""},
		{"they have had another leader since", "b c", at(3, 8), at(3, 8), "h", ""},
		{"they were restored", "b c", at(2, 8), at(2, 8), "other", ""},
	} {
		logs := []notedLog{{id: "a", history: "h", end: at(2, 9), committed: at(2, 9)},
			{id: "b", history: c.history, end: c.b}, {id: "c", history: c.history, end: c.c}}
		var got []string
		if g := findGap(logs, []string{"a", "b", "c"}, strings.Fields(c.starting)); g != nil {
			got = g.lacking
		}
		if !slices.Equal(got, strings.Fields(c.want)) {
			t.Errorf("%s: the entry is missing on %q, want %q", c.name, got, c.want)
		}
	}
}
