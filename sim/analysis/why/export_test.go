package why

import (
	"context"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// ExplainOnce is like Explain, but returns an error where Explain would begin again. If slow is
// true, it takes no shortcut: it tries every change, in the text of the file, with all plans.
func ExplainOnce(ctx context.Context, s *model.Scenario, base *sim.Report, player Player, o Options, slow bool) (*Answer, error) {
	f := newFinder(s, base, o)
	if slow {
		f.onText, f.tryAll = true, true
	}
	return explain(ctx, f, player)
}

// Part is a listed flip without one of its changes.
type Part struct {
	Flip, Without string
	File          string                     // the scenario with the other changes
	HasEffect     func(*terms.PlanView) bool // reports whether a plan has ended as the heading of the flip's list says
}

// PartsOf returns the parts of all flips that the text of an answer lists, and that have several changes.
func PartsOf(s *model.Scenario, base *sim.Report, o Options, a *Answer) (all []Part) {
	x := &changeSearch{changeFinder: newFinder(s, base, o)}
	add := func(flips []Flip, hasEffect func(*terms.PlanView) bool) {
		for _, f := range flips {
			var changes []*Change
			var texts []string
			for i := range f.Changes {
				changes, texts = append(changes, &f.Changes[i]), append(texts, f.Changes[i].Text)
			}
			for i := range changes {
				file, err := x.editedFile(&trial{changes: slices.Delete(slices.Clone(changes), i, i+1)})
				if len(changes) > 1 && err == nil {
					all = append(all, Part{strings.Join(texts, " and "), texts[i], file, hasEffect})
				}
			}
		}
	}
	add(a.Flips, x.goal.reached)
	add(a.leftOpen.flips, isOpen)
	add(a.faultless.flips, x.endsAsWithoutFaults)
	return all
}
