package report_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestTheLogSaysWhoIsBehind(t *testing.T) {
	shorten := func(l *report.LogView, n int) { l.Nodes[n].Entries, l.Nodes[n].LastIndex = l.Nodes[n].Entries[:1], 10 }
	for want, change := range map[string]func(*report.LogView){
		"Logs all 4 nodes have the same log": func(*report.LogView) {},
		"Logs oslo (down) lacks the last entry; the other 3 nodes have the same log": func(l *report.LogView) {
			shorten(l, 0)
			l.Nodes[0].State = "down"
		},
		"Logs oslo and kyiv lack the last entry; rome lacks the last 11 entries; bern's log is the most up to date": func(l *report.LogView) {
			shorten(l, 0)
			shorten(l, 1)
			l.Nodes[2].Log = node.Log{Capital: "rome"}
		},
		"Logs rome's log conflicts with the most up-to-date log; bern's log could not be read; the other 2": func(l *report.LogView) {
			l.Nodes[2].Entries[1] = node.LogEntry{Index: 11, RaftTerm: 2}
			l.Nodes[3].Read = false
		},
		"Plans on oslo: truce v1, open Plans on kyiv, rome, bern: truce v1, open": func(l *report.LogView) {
			shorten(l, 0)
			for n := range l.Nodes {
				l.Nodes[n].SetPlans([]terms.PlanView{{ID: "truce", Version: 1, Outcome: terms.Open}})
			}
		},
	} {
		l := logsOf("oslo", "kyiv", "rome", "bern")
		change(l)
		if got := wording.Clean(l.Table(reporttest.WideRows, 0)); !strings.Contains(got, want) {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestAColumnOfAllNodesCountsThem(t *testing.T) {
	l := logsOf("washington", "copenhagen", "georgetown", "islamabad", "mogadishu")
	if head, _, _ := strings.Cut(l.Table(report.Options{Width: 60}, 0), "\n"); !strings.HasSuffix(head, " all 5 nodes") {
		t.Errorf("the table begins with %q", head)
	}
}

// The line is about the whole logs, even if the table shows only their first entry.
func TestTheLogAgreesWithTheRunAboutWhoIsBehind(t *testing.T) {
	for _, seed := range depth.Seeds(uint64(30), 10) {
		story := grown.Several(seed) + fmt.Sprintf("  - {at: %dh, %s: hill}\n", 20+7*seed, []string{"crash", "isolate"}[seed%2])
		s, err := scenarios.Parse("several.yaml", []byte(story))
		if err != nil {
			t.Fatal(err)
		}
		var events []sim.Event
		r, err := sim.PlayVariant(t.Context(), s, sim.Options{Watch: func(e sim.Event) { events = append(events, e) }})
		if err != nil {
			t.Fatal(err)
		}
		view := report.LogViewAt(r, events, r.EndedAt.Add(terms.Minute)) // after a repair, a node needs some seconds to catch up
		for n := range view.Nodes {
			view.Nodes[n].Entries = view.Nodes[n].Entries[:1]
		}
		_, line, _ := strings.Cut(view.Table(report.Options{Width: 300}, 0), "\nLogs ")
		line, _, _ = strings.Cut(line, "\n")
		for _, id := range append(r.Logs.Behind, r.Logs.Conflicting...) {
			if !strings.Contains(strings.ToLower(line), id) {
				t.Errorf("seed %d: the run has %+v, but the log says %q", seed, r.Logs, line)
			}
		}
		if want := fmt.Sprint(len(r.Logs.Latest), " nodes have the same log"); len(r.Logs.Latest) > 1 && !strings.HasSuffix(line, want) {
			t.Errorf("seed %d: the run has %+v, but the log says %q", seed, r.Logs, line)
		}
	}
}
