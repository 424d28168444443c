package outages

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestWhatARepairEnds(t *testing.T) {
	const begun, repaired, never = 10, 20, 0
	link := Part{From: "a", To: "b"}
	onLink := func(kind model.FaultKind) *model.Fault {
		return &model.Fault{Kind: kind, Links: []Part{link}}
	}
	on := func(kind model.FaultKind, capitals ...string) *model.Fault {
		return &model.Fault{Kind: kind, Capitals: capitals}
	}
	crash, cut := on(model.FaultCrash, "a", "b"), onLink(model.FaultCut)
	heal, release := on(model.FaultHeal), onLink(model.FaultRelease)
	charter := &terms.Charter{Capitals: []terms.Capital{{ID: "a"}, {ID: "b"}}}
	for _, c := range []struct {
		name          string
		fault, repair *model.Fault
		until         terms.Instant
	}{
		{"both restart", crash, on(model.FaultRestart, "a", "b"), repaired},
		{"one restarts", crash, on(model.FaultRestart, "b"), never},
		{"heal after a crash", crash, heal, never},
		{"heal after a cut", cut, heal, repaired},
		{"release after a cut", cut, release, never},
		{"release after a hold", onLink(model.FaultHold), release, repaired},
	} {
		var l Ledger
		o := l.Take(charter, c.fault, model.Position{}, begun)
		l.Take(charter, c.repair, model.Position{}, repaired)
		if got := o.Until(); got != c.until {
			t.Errorf("%s: it ends at %d, want %d", c.name, got, c.until)
		}
		broken := map[terms.Instant]bool{begun - 1: false, begun: true, repaired: c.until == never}
		for at, want := range broken {
			if got := l.IsDown("a", at) || len(l.Links(at)) > 0; got != want {
				t.Errorf("%s: broken at %d is %t, want %t", c.name, at, got, want)
			}
		}
	}
}
