package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/observe/raftlogs"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// This file says whether the nodes of a LogView have the same log, and which are behind.

// logAgreement is how the whole logs compare, whichever entries the table shows.
type logAgreement struct {
	sim.FinalLogs
	lacks map[string]uint64 // by capital, for those that are behind: how many entries
}

func (l *LogView) agreement() logAgreement {
	known := raftlogs.Known{Logs: l.Ends, Record: l.Record}
	if l.Ends == nil {
		known.Logs = l.wholeLogs()
	}
	var capitals []string
	for _, n := range l.Nodes {
		if n.Outside == "" {
			capitals = append(capitals, n.Capital)
		}
	}
	known.Logs = slices.DeleteFunc(slices.Clone(known.Logs), func(log node.Log) bool { return !slices.Contains(capitals, log.Capital) })
	a := logAgreement{sim.FinalLogs(known.StandingsOf(capitals)), map[string]uint64{}}
	if len(a.Behind) == 0 {
		return a
	}
	last := known.Latest().LastIndex
	for _, log := range known.Logs {
		if slices.Contains(a.Behind, log.Capital) {
			a.lacks[log.Capital] = last - log.LastIndex
		}
	}
	return a
}

// wholeLogs returns copies of the logs that were read.
func (l *LogView) wholeLogs() (all []node.Log) {
	for _, n := range l.Nodes {
		if n.Read {
			n.Entries = slices.Clone(n.Entries)
			all = append(all, n.Log)
		}
	}
	return all
}

func (t *logTable) writeAgreement(a logAgreement) {
	if len(t.Nodes) < 2 || len(a.Unread) == len(t.Nodes) {
		return
	}
	t.Gap()
	rows.Labelled(t.Page, "Logs", text.Plain, strings.Join(wording.Without(t.agreementClauses(a), []string{""}), "; "))
}

func (t *logTable) agreementClauses(a logAgreement) []string {
	if len(a.Latest) == len(t.Nodes) {
		return []string{allNodes(len(t.Nodes)) + " have the same log"}
	}
	if len(slices.Concat(a.Behind, a.Conflicting, a.Hidden, a.Unread)) == 0 {
		return []string{membersAgree}
	}
	clauses := otherLogs(t.Words, &a.FinalLogs, t.whoIsBehind(a))
	if len(a.Latest) == 1 && len(a.Behind)+len(a.Conflicting) > 0 {
		clauses = append(clauses, t.Words.WhoseAmid(a.Latest[0])+" log is the most up to date")
	}
	return clauses
}

// whoIsBehind names together the nodes that lack the same number of entries.
func (t *logTable) whoIsBehind(a logAgreement) string {
	lacks := func(n int) uint64 { return a.lacks[t.Nodes[n].Capital] }
	name := func(n int) string {
		x := &t.Nodes[n]
		reason := cmp.Or(terse.Only(x.State == raftlogs.Down, " (down)"), terse.Only(x.Paused, " (paused)"), terse.Only(x.CutOff, " (cut-off)"))
		return t.Words.NameAmid(x.Capital) + text.Unbroken(reason)
	}
	var clauses []string
	for _, nodes := range t.groups(func(m, n int) bool { return lacks(m) == lacks(n) }) {
		verb, entries := " lack", "entry"
		if len(nodes) == 1 && t.Words.Are([]string{t.Nodes[nodes[0]].Capital}) != "are" {
			verb = " lacks"
		}
		count := lacks(nodes[0])
		if count > 1 {
			entries = fmt.Sprint(count, " entries")
		}
		if count > 0 {
			clauses = append(clauses, text.Join(terse.Each(nodes, name), "and")+verb+" the last "+entries)
		}
	}
	return strings.Join(clauses, "; ")
}

func allNodes(n int) string {
	if n == 2 {
		return "both nodes"
	}
	return fmt.Sprintf("all %d nodes", n)
}
