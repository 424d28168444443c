package report

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/rows"
	"github.com/parley-sim/parley/sim/internal/surprise"
	"github.com/parley-sim/parley/sim/report/text"
)

// failure is an expectation that did not hold.
type failure struct {
	finding
	plan      *account.Plan // that it is about; can be nil
	isByFault bool          // it holds without faults

	onNodes *scenarios.Expectation // the part that has failed, if it reads nodes
}

func (d *diagnosis) failures() (all []failure) {
	for _, f := range d.run.findings() {
		if f.Held {
			continue
		}
		x := failure{finding: f}
		x.isByFault, _ = d.holdsWithoutFaults(&f)
		facts := f.Facts
		if all := d.run.Scenario.Expect; f.index < len(all) {
			part := surprise.Deciding(&all[f.index], facts)[0]
			facts = part.Facts
			if len(part.Nodes) > 0 { // the fate of the plan does not explain a copy
				facts, x.onNodes = nil, part.Expectation
			}
		}
		for i := range d.plans {
			if facts != nil && facts.Plan != nil && facts.Plan.ID == d.plans[i].ID {
				x.plan = d.plans[i].told
			}
		}
		all = append(all, x)
	}
	return all
}

// failures writes each failed expectation and check. It repeats nothing that the rows or the result have.
func (p *page) failures(d *diagnosis, all []failure) {
	run := d.run
	for i, f := range all {
		mark := marks[run.statusOf(&f.finding)]
		want, got := p.words.Finding(run.Report, f.index)
		p.Gap()
		p.Line(p.Styled(mark.look, text.Pad(mark.word, rows.LabelWidth, false)+run.placeOf(&f.finding))) // whole, for an editor
		p.label("Want", want)
		p.label("Got", got)
		if f.index < len(run.Scenario.Expect) {
			p.label("Note", each(d.warnings(&run.Scenario.Expect[f.index]), func(c cause) string { return c.Text })...)
		}
		isTold := slices.ContainsFunc(all[:i], func(other failure) bool { return other.plan == f.plan })
		p.label(run.faultsLabel(), p.faultsBehind(d, &f, isTold)...)
	}
	if all != nil && !run.Report.ProgramFailed() {
		p.label("Next", run.nextCommand(&all[0]))
	}
	for _, c := range run.Report.Checks {
		if !c.Held && !run.NoMachines {
			p.Gap()
			rows.Labelled(p.Page, marks[sim.StatusFailed].word, text.Bad, failedCheck(c))
		}
	}
}

// faultsBehind says what faults have to do with a failure.
func (p *page) faultsBehind(d *diagnosis, f *failure, isPlanTold bool) (lines []string) {
	if f.plan != nil && !isPlanTold {
		lines = without(p.words.faultsIn(d, f.plan), []string{""})
	}
	_, isKnown := d.holdsWithoutFaults(&f.finding)
	switch {
	case f.isByFault:
		return append(lines, "Without faults, this expectation would hold.")
	case len(lines) > 0 && f.plan.Cause != account.Fault:
	case isKnown && (f.plan == nil || f.plan.Cause != account.MaybeFault):
		return append(lines, "Without faults, this expectation would fail, too.")
	case len(d.words.book.Failures()) == 0 && !d.run.NoMachines:
		return []string{"none was played"}
	}
	return lines
}

// nextCommand returns the command that says more about a failure.
func (r *Run) nextCommand(f *failure) string {
	plan, hasLogs := f.plan, f.onNodes != nil && r.canBeNamed() && r.hasIndexes()
	switch {
	case hasLogs && f.onNodes.At != nil:
		return r.command("log") + " --when " + child.Quote(r.Scenario.WriteTime(f.onNodes.At.Min))
	case hasLogs:
		return r.command("log")
	case !r.canBeNamed() || plan == nil || !r.hasIndexes():
		return "add --verbose for the whole story"
	case len(r.Scenario.Plans) > 1:
		return r.command("why") + " --plan " + child.Quote(plan.View.ID)
	}
	return r.command("why")
}

// canBeNamed reports whether another command can play the same run from the name of its file.
func (r *Run) canBeNamed() bool {
	s := r.Scenario
	return r.party == "" && s.File != "" && s.File != "-" && len(s.Added) == 0 && len(sim.Programs(s)) == 0
}

func (r *Run) command(name string) string {
	return "parley " + name + " " + child.Quote(r.Scenario.File) + only(r.Seed != r.Scenario.Seed, fmt.Sprint(" --seed ", r.Seed))
}
