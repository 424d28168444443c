package attach

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// A cluster that accepts any terms limits their size and number more tightly than a file does.

// checkTermLimits reports whether the cluster has room for the names of a scenario's terms.
func (t *target) checkTermLimits(s *model.Scenario) (fits bool) {
	charter := *t.state.Charter()
	if !charter.Rules().HasOpenAgenda() {
		return true
	}
	charter.Terms = s.Charter.Terms
	err := charter.Validate()
	if err != nil {
		t.refuse("The file's terms exceed a limit of the cluster: %v. Change the terms, or run without --data.", err)
	}
	return err == nil
}

// checkMoveLimits reports whether no move of the rehearsal exceeds a limit that the file as it is written keeps to.
func (t *target) checkMoveLimits(written *sim.Report) (fits bool) {
	for _, it := range t.rehearsed.Timeline {
		if it.Kind != sim.ItemMove || !isPastLimit(it.Move.Code) {
			continue
		}
		m := it.Move
		isRefusedAlike := func(other sim.Item) bool {
			return other.Kind == sim.ItemMove && other.Move.Pos == m.Pos && other.Move.Code == m.Code
		}
		if !slices.ContainsFunc(written.Timeline, isRefusedAlike) {
			t.refusePastLimit(&m.Move, m.Reason)
			return false
		}
	}
	return true
}

func isPastLimit(code terms.Refusal) bool {
	return code == terms.RefusedMalformed || code == terms.RefusedFull
}

func (t *target) refusePastLimit(m *terms.Move, reason string) {
	t.refuse("The move %q by %s exceeds a limit of the cluster: %s. Change the terms, or run without --data.",
		moveName(m), m.Capital, reason)
}
