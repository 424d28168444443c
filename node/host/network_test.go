package host

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/api"
)

func TestALostRecordIsNoCauseForARestoreWhileOneLeads(t *testing.T) {
	const own = "restore the cluster"
	all := []string{"alba", "brava", "cora"}
	cut := map[[2]string]bool{{"alba", "brava"}: true, {"brava", "alba"}: true}
	for want, n := range map[string]*Network{
		"from the leader, alba. The link between them is down": {Running: all, Voters: []string{"alba", "cora"}, Leader: "alba", broken: cut},
		"is waiting for the leader, alba":                      {Running: all, Voters: all, Leader: "alba"},
		own:                                                    {Running: all[:2], Voters: all},
	} {
		if got := n.whyWaiting(&Machine{ID: "brava", State: Waiting, Why: own, lost: true}); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	n := &Network{Running: all, Voters: []string{"alba", "cora"}, Leader: "alba", broken: cut}
	if got := n.whyWaiting(&Machine{ID: "brava", State: Waiting, Why: "a time-out"}); !strings.Contains(got, "is down") {
		t.Errorf("a capital that already catches up: got %q, want the broken link", got)
	}
}

func TestNobodyIsCutOffWhereHealingWouldNotHelp(t *testing.T) {
	all := []string{"alba", "brava", "cora", "dora", "elba"}
	n := &Network{Voters: all, broken: map[[2]string]bool{}}
	for _, id := range all[1:] {
		n.broken[[2]string{"alba", id}], n.broken[[2]string{id, "alba"}] = true, true
	}
	for running := 2; running <= len(all); running++ {
		n.Running, n.Down = all[:running], all[running:]
		if got, want := n.CutOff("alba"), running >= 3; got != want {
			t.Errorf("%d of 5 run: got cut off %v, want %v", running, got, want)
		}
	}
}

func TestASlowLinkIsBrokenOnlyIfNoMoveCanPassIt(t *testing.T) {
	all := []string{"alba", "brava", "cora"}
	for _, test := range []struct {
		by                         string
		unreachable                []string // what cora's probes find
		canLead, canRecord, cutOff bool
	}{
		{"200ms", nil, true, true, false},
		{"300ms", nil, false, true, false},
		{"900ms", all[:2], false, true, false},
		{"1s", all[:2], false, false, true},
	} {
		slowTo := func(ids ...string) []api.Fault { return []api.Fault{{Do: api.FaultSlow, To: ids, By: test.by}} }
		n := &Network{Running: all, Voters: all, Leader: "alba", broken: map[[2]string]bool{}, impaired: map[string][]api.Fault{}}
		n.judgeLinks([]api.Reach{{Impaired: slowTo("cora")}, {Impaired: slowTo("cora")},
			{Impaired: slowTo("alba", "brava"), Unreachable: test.unreachable}})
		got := [3]bool{n.CanLead("cora"), n.CanRecord("cora"), n.CutOff("cora")}
		if want := [3]bool{test.canLead, test.canRecord, test.cutOff}; got != want {
			t.Errorf("delay %s: can lead, can record, is cut off: got %v, want %v", test.by, got, want)
		}
	}
}

func TestSlowLinksCutOffOnlyBeyondTheLimit(t *testing.T) {
	all := []string{"alba", "brava", "cora"}
	for by, want := range map[string][2]bool{
		"240ms": {false, false}, "250ms": {true, false}, "270ms": {true, false}, "300ms": {false, true}, "1s": {false, true},
	} {
		var answers []api.Reach
		for _, id := range all {
			answers = append(answers, api.Reach{Impaired: []api.Fault{{Do: api.FaultSlow, To: without(all, id), By: by}}})
		}
		n := &Network{Running: all, Voters: all, broken: map[[2]string]bool{}, impaired: map[string][]api.Fault{}}
		n.judgeLinks(answers)
		got := [2]bool{n.IsNearLimit(), n.CutOff("cora")}
		if got != want {
			t.Errorf("delay %s: is near the limit, is cut off: got %v, want %v", by, got, want)
		}
	}
}

func TestADelayIsNotBlamedForACut(t *testing.T) {
	all := []string{"alba", "brava"}
	for _, test := range []struct {
		by      string
		blocked []string
		want    bool
	}{{"20ms", nil, false}, {"20ms", all[1:], false}, {"5s", all[1:], false}, {"600ms", nil, true}, {"5s", nil, true}} {
		n := &Network{Running: all, Voters: all, broken: map[[2]string]bool{}, impaired: map[string][]api.Fault{}}
		slow := []api.Fault{{Do: api.FaultSlow, To: all[1:], By: test.by}}
		n.judgeLinks([]api.Reach{{Impaired: slow, Blocked: test.blocked}, {}})
		if n.TimesOut("alba") != test.want || n.TimesOut("brava") != test.want {
			t.Errorf("delay %s, blocked %v: want TimesOut = %v at both ends", test.by, test.blocked, test.want)
		}
	}
}
