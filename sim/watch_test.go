package sim_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

const watchScenario = `
scenario: watched
start: 2025-03-02T15:00:00Z
horizon: 10d
capitals: {london: {role: mediator}, paris: {role: mediator}, kyiv: {role: mediator}}
terms: {force: {choice: [none, un]}}
procedures: {plan: {stages: [{name: all, rule: {unanimous: true}}]}}
plans: {truce: {terms: {force: un}}}
script:
  - {at: 1h, propose: truce, by: london}
  - {at: 1d, cut: {from: kyiv, to: paris}}
  - {at: 2d, slow: {link: [london, kyiv], by: 20ms}}
  - {at: 3d, heal: all}
  - {at: 4d, isolate: london}
  - {at: 5d, say: Nobody hears us, by: london}
  - {at: 6d, heal: all}
  - {at: 7d, wipe: kyiv}
  - {at: 8d, restart: kyiv}
`

// TestWatch checks that the events of a run are in order and agree with its report.
func TestWatch(t *testing.T) {
	s, err := scenarios.Parse("watched.yaml", []byte(watchScenario))
	if err != nil {
		t.Fatal(err)
	}
	var events []sim.Event
	r, err := sim.Play(context.Background(), s, sim.Options{Watch: func(e sim.Event) { events = append(events, e) }})
	if err != nil {
		t.Fatal(err)
	}
	var lines strings.Builder
	last, now := time.Duration(0), ""
	stored, applied, role := map[string]uint64{}, map[string]uint64{}, map[string]string{}
	for _, e := range events {
		if e.At < last {
			t.Errorf("the event %s has the time %v, but the event before it has the later time %v", e.Kind, e.At, last)
		}
		last = e.At
		switch e.Kind {
		case sim.EventTime:
			now = e.Time.Time().Format("2 15:04")
		case sim.EventLine:
			fmt.Fprintf(&lines, "%s %s>%s %+v\n", now, e.From, e.To, *e.Line)
		case sim.EventReach:
			fmt.Fprintf(&lines, "%s majority %v record %v\n", now, e.Majority, e.CanRecord)
		case sim.EventDown, sim.EventUp:
			fmt.Fprintf(&lines, "%s %s %s %s\n", now, e.Capital, e.Kind, e.Text)
		case sim.EventStored, sim.EventTruncated:
			stored[e.Capital] = e.Index
		case sim.EventApplied, sim.EventRestored:
			applied[e.Capital] = e.Index
		case sim.EventRole:
			role[e.Capital] = e.Role
		}
	}
	for _, want := range []string{
		"3 15:00 kyiv>paris {Cut:true LosesEntries:false Held:false Drop:0 Slow:0s Jitter:0s}\n",
		"4 15:00 london>kyiv {Cut:false LosesEntries:false Held:false Drop:0 Slow:20ms Jitter:0s}\n4 15:00 kyiv>london {Cut:false LosesEntries:false Held:false Drop:0 Slow:20ms Jitter:0s}\n",
		"5 15:00 kyiv>london {Cut:false LosesEntries:false Held:false Drop:0 Slow:0s Jitter:0s}\n",
		"6 15:00 majority [paris kyiv] record [paris kyiv]\n",
		"8 15:00 majority [london paris kyiv] record [london paris kyiv]\n",
		"9 15:00 kyiv down its node crashed\n9 15:00 kyiv down its node crashed, and its disk was deleted\n9 15:00 majority [london paris] record [london paris]\n",
		"10 15:00 kyiv up \n10 15:00 majority [london paris kyiv]",
	} {
		if !strings.Contains(lines.String(), want) {
			t.Errorf("the events below do not contain\n%s", want)
		}
	}
	if t.Failed() {
		t.Logf("the events:\n%s", &lines)
	}
	end := r.Record[len(r.Record)-1].Index
	for _, id := range []string{"london", "paris", "kyiv"} {
		if applied[id] != end || stored[id] < end {
			t.Errorf("by the events, %s stored the log up to entry %d (want at least %d) and applied it up to entry %d (want %[3]d, the end of the record)", id, stored[id], end, applied[id])
		}
	}
	if role[r.Raft.Leader] != "Leader" {
		t.Errorf("by the report, %q leads at the end, but its last event about a role has %q, want Leader", r.Raft.Leader, role[r.Raft.Leader])
	}
}
