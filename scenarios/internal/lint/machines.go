package lint

import (
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// lintTrailingLogs warns that the key does more than its name says.
func (p *Linter) lintTrailingLogs(machines syntax.Value) {
	if v, ok := machines.Get("trailing_logs"); ok {
		p.WarnWithFixes(v.AtKey(), `"trailing_logs" turns off two safety guards against a bug in hashicorp/raft, `+
			"so a node that installs a snapshot may apply moves that were never committed, or never catch up",
			"remove the key, unless you want to test snapshots")
	}
}
