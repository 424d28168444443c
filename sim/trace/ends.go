package trace

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/observe/outages"
)

// storedEnd begins the text of a fault's own end. Up to 0.10.0, traces have no other sign of it.
const storedEnd = "the end of the step "

// addEnds gives the faults of such a trace their own ends.
func addEnds(r *sim.Report) {
	s := r.Scenario
	var ledger outages.Ledger
	for i := range r.Timeline {
		it := &r.Timeline[i]
		if it.Kind != sim.ItemFault || it.Fault == nil {
			continue
		}
		text, isEnd := strings.CutPrefix(it.Text, storedEnd)
		place := slices.IndexFunc(s.Script, func(x model.Step) bool {
			return x.For != nil && (x.Pos == it.Pos || it.Pos.Line == 0 && x.Text == text)
		})
		switch {
		case place < 0 || it.Ends != nil || it.Until != 0:
		case isEnd:
			left := ledger.Links(it.At)
			it.Ends = s.Script[place].Fault
			it.StillFaulty = slices.ContainsFunc(it.Fault.Links, func(l model.Link) bool { return left[l] != network.Faults{} })
		case it.Failed == "":
			if end := s.Charter.Zone.Add(it.At, *s.Script[place].For); end <= r.EndedAt {
				it.Until = end
			}
		}
		account.Follow(&ledger, &s.Charter, it)
	}
}
