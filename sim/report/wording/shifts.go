package wording

import (
	"fmt"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/text"
)

// This file words what faults have changed without deciding.

// eitherWay writes the sentence about a plan that fails with and without faults.
func (w Words) eitherWay(p *account.Plan) string {
	if !p.FailsOtherwise() {
		return "The plan fails either way: without " + w.TheFailures() + ", the outcome would be the same."
	}
	state, _ := w.faultlessState(p.Faultless)
	return "The plan fails either way: without " + w.TheFailures() + ", it would " + wouldHave[state] + w.otherFailure(p) + "."
}

// EitherWayInShort continues the outcome in the last line.
func (w Words) EitherWayInShort(p *account.Plan) string {
	state, _ := w.faultlessState(p.Faultless)
	other := strings.ToLower(state) + w.otherFailure(p)
	return terse.Only(p.HasOtherBlockers(), w.noFrom(p.View)) + " (it fails either way: without faults, " + other + ")"
}

// otherFailure continues the outcome without faults with what else differs.
func (w Words) otherFailure(p *account.Plan) string {
	x := p.Faultless
	words := terse.Only(x.Version != max(1, p.View.Version), fmt.Sprint(" at version ", x.Version))
	words += terse.Only(x.Stage != p.View.Stage, w.InStage(x.Procedure, x.Stage))
	if missing := p.MissingWithoutFaults(); len(x.Tally.Object) == 0 && len(missing) > 0 {
		return words + " for lack of the consent of " + w.ListAmid(missing)
	}
	return words + terse.Only(p.HasOtherBlockers(), w.noFrom(x))
}

func (w Words) noFrom(v *terms.PlanView) string {
	if len(v.Tally.Object) == 0 {
		return ""
	}
	return " with a no from " + w.ListAmid(v.Tally.Object)
}

// Shifts writes which answers counted for another version than without faults.
// Like [Words.Book], it is for Parley's own packages.
func (w Words) Shifts(p *account.Plan) (all []string) {
	var order [][2]int
	alike := map[[2]int][]string{}
	for _, s := range p.Shifts {
		key := [2]int{s.With, s.Without}
		if alike[key] == nil {
			order = append(order, key)
		}
		alike[key] = append(alike[key], w.WhoseAmid(s.Move.Capital)+" "+MoveNoun(&s.Move))
	}
	for _, key := range order {
		moves := text.UpperFirst(text.Join(alike[key], "and"))
		if n := len(alike[key]); n > maxNames {
			moves = text.Count(n, "vote")
		}
		all = append(all, fmt.Sprintf("%s counted for version %d, but without %s would have counted for version %d.",
			moves, key[0], w.TheFaults(), key[1]))
	}
	return all
}
