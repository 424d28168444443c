package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
)

func TestTheLogDeniesOnlyWhatCannotBeCommitted(t *testing.T) {
	for others, isDenied := range map[string]bool{
		"down down": false, "lacks down": false, "has lacks": false, "lacks lacks": true, "replaced down": true,
	} {
		l := logsOf("oslo", "kyiv", "rome")
		l.Record = []terms.Entry{{Index: 10, RaftTerm: 2, Move: terms.Move{Capital: "oslo", Verb: terms.VerbConsent}}}
		for i, state := range strings.Fields("has " + others) {
			switch n := &l.Nodes[i]; state {
			case "has":
				n.Entries[1] = node.LogEntry{Index: 11, RaftTerm: 2, Moves: []node.LogMove{{Capital: "oslo", Verb: terms.VerbVeto}}}
			case "lacks":
				n.Entries, n.LastIndex = n.Entries[:1], 10
			case "down":
				n.Log, n.Read = node.Log{}, false
			}
		}
		got := report.Clean(l.Table(report.Options{Width: 80}, 0))
		if strings.Contains(got, "not in the record") != isDenied || !strings.Contains(got, "before index 10 are not shown") {
			t.Errorf("%s: %s", others, got)
		}
	}
}
