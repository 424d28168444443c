package report

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// folding decides which items [StepsTogether] leaves out.
type folding struct {
	run   *Run
	plans map[string]*terms.PlanView // those of which a policy has offered a text
	begun map[string]bool            // the plans of which an item was left out
}

func newFolding(run *Run) *folding {
	f := &folding{run: run, plans: map[string]*terms.PlanView{}, begun: map[string]bool{}}
	for i := range run.Report.Plans {
		if v := &run.Report.Plans[i]; !run.Verbose && v.Version > 1 && run.drafted(v.ID) {
			f.plans[v.ID] = v
		}
	}
	return f
}

// fold gets the steps of some items that are described together, and returns those to write. It leaves out the
// offers and answers of policies, unless they decide the plan for good or do something else.
func (f *folding) fold(t *Timeline, items []sim.Item, steps []Step) []Step {
	last := &items[len(items)-1]
	if !f.run.byPolicy(last) || f.plans[last.Move.Plan] == nil {
		return steps
	}
	m, v := last.Move, f.plans[last.Move.Plan]
	matters := func(e terms.Event) bool {
		return e.Plan != v.ID || e.Time < last.At || e.Kind == terms.EventStagePassed && e.Version == v.Version || e.Kind == terms.EventDecided && e.Version == v.Version
	}
	opens := m.Verb == terms.VerbPropose && len(t.texts[v.ID]) == 1
	if m.Verb == terms.VerbSay || opens || len(t.texts[v.ID]) == v.Version || slices.ContainsFunc(last.Events, matters) {
		return steps
	}
	if t.topic = ""; f.begun[v.ID] {
		return nil
	}
	f.begun[v.ID] = true
	const where = `Use "parley run --verbose" to see every offer and vote.`
	return []Step{{At: last.At, Text: "Bargaining over " + t.Plan(v.ID) + " begins. " + where}}
}
