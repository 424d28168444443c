package scenarios

// lintTrailingLogs warns that the key does more than its name says.
func (p *linter) lintTrailingLogs(machines value) {
	if v, ok := machines.get("trailing_logs"); ok {
		p.warnWithFixes(v.atKey(), `"trailing_logs" turns off two safety guards against a bug in hashicorp/raft, `+
			"so a node that installs a snapshot may apply moves that were never committed, or never catch up",
			"remove the key, unless you want to test snapshots")
	}
}
