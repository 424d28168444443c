package host

import (
	"strings"
	"testing"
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
