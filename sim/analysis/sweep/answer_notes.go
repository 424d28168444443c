package sweep

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/text"
)

// notes are the labelled lines below the tables of an answer.
type notes []chart.Block

func (n *notes) add(label string, look chart.Look, format string, args ...any) {
	*n = append(*n, chart.Note{Label: label, Para: para(look, format, args...)})
}

// part writes "2 of 200 runs".
func (a *answer) part(n int) string { return withCommas(n) + " of " + a.amount(a.counted.Played) }

// exampleAdvice continues a note about a changed outcome, if an example of that outcome was saved for one of the plans.
func (a *answer) exampleAdvice(plans []string, key string) string {
	for _, p := range a.runs.Plans {
		for _, c := range p.Changed {
			if c.key() == key && c.Example != "" && slices.Contains(plans, p.ID) {
				return "\nTo see one of them: " + advice.Line("run", advice.File(c.Example))
			}
		}
	}
	return ""
}

// notes returns the notes that are about no single plan.
func (a *answer) notes() (n notes) {
	isChanged := func(p PlanSummary) bool { return len(p.Changed) > 0 }
	hasExample := func(p PlanSummary) bool { return p.hasExample() }
	if slices.ContainsFunc(a.runs.Plans, isChanged) && !slices.ContainsFunc(a.runs.Plans, hasExample) {
		n.add("Note", chart.Plain, "To save runs whose outcome faults changed, add --examples DIR.")
	}
	n = append(n, a.randomFaultNotes()...)
	for _, o := range a.counted.Technical {
		if failureWords[o.Outcome] != "" {
			n.add("Nodes", chart.Bad, "%s in %s", failureWords[o.Outcome], a.part(o.Runs))
		}
	}
	if a.runs.limitsTime || a.onlySeedVaries() {
		for _, of := range a.counted.timed() {
			n.add("Raft", chart.Plain, "%s", a.counted.slowestWords(of, a.unit))
		}
		if len(a.counted.timed()) > 0 {
			n.add("", chart.Faint, "Simulated times are not a forecast for a cluster.")
		}
	}
	for _, remark := range a.runs.remarks() {
		n = append(n, chart.Note{Label: "Note", Para: remark})
	}
	n = append(n, a.runsNotes()...)
	if a.rounds == 0 && a.axis != nil && a.counted.Played < a.runs.Played {
		n.add("Cases", chart.Plain, "%s; the other runs repeat one of them", withCommas(a.counted.Played))
	}
	if a.hasUndrawnCases() && a.runs.Shard == "" {
		n.add("Note", chart.Unsure, "Some cases were not drawn, and are not counted. To try more, increase --runs.")
	}
	return slices.Concat(n, a.seedNotes(), a.expectationNotes())
}

// runsNotes says how the runs were divided among the cases. The answer for one case or one shard begins with the number of runs.
func (a *answer) runsNotes() (n notes) {
	if a.all.cases() == 1 || a.runs.Shard != "" {
		return nil
	}
	if a.rounds == 0 {
		n.add("Runs", chart.Plain, "%s, of cases drawn at random", withCommas(a.Runs))
		return n
	}
	var same []string
	if a.seedVaries() {
		same = append(same, "seeds")
	}
	if a.hasRandomFaults() {
		same = append(same, "random faults")
	}
	n.add("Runs", chart.Plain, "%s: %s for each of the %s%s", withCommas(a.Runs), withCommas(a.rounds), amountOf(a.Runs/a.rounds, "case"),
		terse.Only(a.hasChance, ", with the same "+text.Join(same, "and")))
	return n
}

// randomFaultNotes says how long random faults last, since a plan that survives them may not survive a longer one.
func (a *answer) randomFaultNotes() (n notes) {
	for _, in := range a.inputs {
		if in.faults == nil {
			continue
		}
		length := in.lasts.Min.String()
		if in.lasts.Max > in.lasts.Min {
			length += " to " + in.lasts.Max.String()
		}
		words := fmt.Sprintf("The random %s lasted %s each, and were then repaired.", in.keys[0], length)
		if !strings.Contains(in.values, " for ") {
			words += fmt.Sprintf(" To choose the length, write %q.", in.spec+" for 2d..9d")
		}
		n.add("Note", chart.Plain, "%s", words)
	}
	isChanged := func(p PlanSummary) bool { return len(p.Changed) > 0 }
	if len(n) > 0 && len(a.runs.Plans) > 0 && !slices.ContainsFunc(a.runs.Plans, isChanged) {
		n.add("Note", chart.Plain, "To search for a fault that changes an outcome: %s%s",
			advice.Line(append([]string{"stress"}, a.runs.scenarioArguments()...)...), a.runs.placeholderNote())
	}
	return n
}

// hasUndrawnCases reports whether no run has some combination of listed values.
func (a *answer) hasUndrawnCases() bool {
	if len(a.Base.Plans) == 0 || !a.hasTable {
		onlyLists := !slices.ContainsFunc(a.all, (*input).isRange)
		return onlyLists && float64(a.counted.Played) < a.all.cases()
	}
	drawn := map[int]bool{}
	for key := range a.runs.sum.plans[0].rows {
		drawn[key.listed] = true
	}
	return len(drawn) < int(a.lists.cases())
}

func (a *answer) seedNotes() (n notes) {
	switch {
	case !a.seedVaries():
		n.add("Seed", chart.Plain, "%d in every run; to vary it, add --vary seed", a.Base.Seed)
		if a.Seed != 1 && a.Seed != a.Base.Seed {
			n.add("", chart.Plain, "--seed %d only chooses the inputs of the runs.", a.Seed)
		}
	case !a.hasChance:
		n.add("Seed", chart.Plain, "has no effect, because these runs have no nodes and no random times")
	}
	return n
}

func (a *answer) expectationNotes() (n notes) {
	failed, unknown := a.counted.Failed(), a.counted.Unjudged()
	if held := a.counted.expected(Held); held > 0 && failed == 0 {
		n.add("Expect", chart.Good, "held in %s", a.part(held))
	}
	if unknown > 0 {
		cause := "a technical failure, or an expectation that cannot be checked"
		if a.Direct {
			cause = "an expectation that cannot be checked, such as one about Raft with --direct"
		}
		n.add("Expect", chart.Unsure, "UNKNOWN in %s, because of %s", a.part(unknown), cause)
	}
	if failed > 0 {
		lines := []string{fmt.Sprintf("FAILED in %s.", a.part(failed))}
		for _, p := range a.runs.replayAdvice(a.runs.FailedRuns[0]) {
			lines = append(lines, p.Text)
		}
		n.add("Expect", chart.Bad, "%s %s", lines[0], strings.Join(lines[1:], "\n"))
	}
	for _, e := range a.counted.FailedExpectations {
		n.add("", chart.Bad, "Line %d failed in %s: %s", e.Line, a.amount(e.Runs), e.Text)
	}
	return n
}
