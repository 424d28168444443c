package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/surprise"
	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// mostWarnings is how many warnings of a file follow its report.
const mostWarnings = 3

// printWarnings prints the first of a file's warnings, since one of them can explain a failed expectation.
func (e *env) printWarnings(file string, all []scenarios.Problem) {
	for _, w := range all[:min(len(all), mostWarnings)] {
		e.printErr("warning: %s", w)
	}
	if len(all) > mostWarnings {
		e.printErr("%s has %s: see parley check %s", file, text.Count(len(all)-mostWarnings, "more warning"), child.Quote(file))
	}
}

// printSurprises tells the surprises of a run, which is nil if it was not finished. It returns those
// warnings of the file that have not been told: by it, or when the file was loaded.
func (e *env) printSurprises(s *source, run *sim.Report) (untold []scenarios.Problem) {
	untold = slices.DeleteFunc(slices.Clone(s.Warnings), func(w scenarios.Problem) bool { return w.Misread })
	if run == nil {
		return untold
	}
	found := surprise.Find(s.Scenario, run)
	if len(found) == 0 {
		return untold
	}
	places := scenarios.Locate(s.File, s.text)
	for _, x := range found {
		stage := []string{"procedures", x.Procedure.Name, "stages", strconv.Itoa(x.Stage)}
		at, _ := places.At(append(stage, "rule")...)
		at.Line = s.LineInFile(at.Line)
		beside := fmt.Sprintf("beside the rule in line %d", at.Line)
		if x.Kind == surprise.NoPower {
			at, _ = places.At("script", strconv.Itoa(x.Step), "by")
			at.Line = s.LineInFile(at.Line)
		}
		if x.Kind != surprise.NoWindow {
			untold = slices.DeleteFunc(untold, func(w scenarios.Problem) bool { return w.Pos == at })
		}
		where := fmt.Sprintf("%s:%d", s.File, at.Line)
		if at.Line == 0 {
			where = "--with"
		}
		if !x.Expected {
			e.printErr("warning: %s: %s", where, surpriseText(s.Scenario, &x, beside))
		}
	}
	return untold
}

// surpriseText says what happened, and on further lines what to write.
func surpriseText(s *scenarios.Scenario, x *surprise.Surprise, beside string) string {
	who := report.WordsIn(s).List(x.Capitals)
	var lines []string
	switch x.Kind {
	case surprise.NoPower:
		holders := slices.Concat(vetoHolders(&x.Procedure.Stages[x.Stage].Rule), x.Capitals)
		lines = []string{
			fmt.Sprintf("the rule gives %s no veto on %s, so this move does not count in the vote", who, x.Plan),
			"for a plain no, write object: " + scenarios.WriteText(x.Plan),
			"for a veto, write " + beside + ": veto: " + scenarios.WriteValue(terms.Set(holders...)),
		}
	case surprise.Outrun:
		lines = []string{
			fmt.Sprintf("the veto of %s does not count, because the others had passed %s before it came", who, x.Plan),
			"to let the vote wait for it, write " + beside + ": decides: at-close",
		}
	case surprise.NoWindow:
		lines = []string{
			x.Plan + " stays open, because its vote has no window",
			fmt.Sprintf("to let the vote end, write %s: window: %s", beside, x.Window),
		}
	}
	return strings.Join(lines, "\n    ")
}

// vetoHolders returns the capitals that the clauses of a rule name for a veto.
func vetoHolders(rule *terms.Rule) (all []string) {
	for _, clause := range rule.Rules {
		if rule.Kind == terms.RuleAll && clause.Kind == terms.RuleNoObjectionFrom {
			all = append(all, clause.Capitals...)
		}
	}
	return all
}
