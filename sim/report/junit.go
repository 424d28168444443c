package report

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"github.com/jstemmer/go-junit-report/v2/junit"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// JUnit writes the runs as JUnit XML, with a test suite for each scenario and a test case for each
// expectation and check. The properties of a suite have the state of each plan. An expectation or
// check that did not hold is a failure. If nobody can say whether an expectation holds, for example
// because there was no quorum, its test case is an error. If a run was not finished, its suite has
// only one test case, with the error. If a run skipped faults, a test case that passed is marked as skipped.
// A failure or an error has its causes, and the output of a
// suite has the technical causes of the whole run. No two suites have the same name.
// With [Run.Seeds], a test case has the worst status of all seeds, their count, and a command that replays one.
func JUnit(w io.Writer, runs []Run) error {
	all := junit.Testsuites{Name: "parley"}
	for i, run := range TellApart(runs) {
		suite := suiteOf(&run)
		suite.ID = i
		all.AddSuite(suite)
	}
	return WriteJUnit(w, all)
}

// Unplayed is a file, or a whole command, that could not be played.
type Unplayed struct {
	Name string
	Err  error
}

// JUnitOfUnplayed writes JUnit XML with a test suite and an error for each thing that could not be played.
func JUnitOfUnplayed(w io.Writer, unplayed []Unplayed) error {
	all := junit.Testsuites{Name: "parley"}
	for i, x := range unplayed {
		name, why := text.OneLine(x.Name), text.Clean(x.Err.Error())
		suite := junit.Testsuite{ID: i, Name: name, Package: "scenarios", Time: "0.000"}
		suite.AddTestcase(junit.Testcase{Name: "can be played", Classname: name + ".run", Time: "0.000",
			Error: &junit.Result{Type: "run", Message: firstLines(why, 1), Data: why}})
		all.AddSuite(suite)
	}
	return WriteJUnit(w, all)
}

// WriteJUnit writes test suites as JUnit XML.
func WriteJUnit(w io.Writer, all junit.Testsuites) error {
	_, err := io.WriteString(w, xml.Header)
	if err == nil {
		err = all.WriteXML(w)
	}
	if err != nil {
		return fmt.Errorf("cannot write JUnit XML: %w", err)
	}
	return nil
}

// suiteOf returns the test suite for a run.
func suiteOf(run *Run) junit.Testsuite {
	s, r := run.Scenario, run.Report
	suite := junit.Testsuite{Name: run.name(), Package: "scenarios", File: s.File, Time: "0.000"}
	suite.AddProperty("seed", fmt.Sprint(run.Seed))
	if !run.NoMachines {
		suite.AddProperty("on", run.On)
	}
	var technical []cause
	seeds := cmp.Or(run.Seeds, &Seeds{})
	add := func(kind, name string, status sim.Status, all Tally, detail string, causes ...cause) {
		result := resultWith(kind, detail, causes, besides(technical, causes))
		if all.status() != sim.StatusHeld {
			counted := seeds.counted(all) + seeds.replay(all)
			result.Message, result.Data = counted, counted+terse.Only(all.Worst() == run.Seed, "\n"+result.Data)
			status = Worse(status, all.status())
		}
		c := junit.Testcase{Name: text.OneLine(name), Classname: run.name() + "." + kind, Time: "0.000"}
		switch status {
		case sim.StatusFailed:
			c.Failure = result
		case sim.StatusUnknown:
			c.Error = result
		case sim.StatusHeld:
			if r.NotPlayed > 0 {
				c.Skipped = &junit.Result{Message: "passed without " + run.skippedSteps() + " that --on direct skips"}
			}
		}
		suite.AddTestcase(c)
	}
	if run.Seeds != nil {
		suite.AddProperty("seeds", fmt.Sprint(seeds.Count))
	}
	if r == nil {
		add("run", "is played to the end", sim.StatusUnknown, seeds.Tally, run.Err.Error())
		return suite
	}
	suite.Time = fmt.Sprintf("%.3f", cmp.Or(seeds.wallTime, r.WallTime).Seconds())
	suite.AddProperty("record_hash", fmt.Sprintf("%x", r.RecordHash))
	if !run.NoMachines {
		suite.AddProperty("trace_hash", fmt.Sprintf("%016x", r.TraceHash))
	}
	d := diagnoseWhole(run)
	technical = d.technical
	if len(technical) > 0 {
		suite.SystemOut = &junit.Output{Data: causeLines(technical)}
	}
	for _, p := range d.plans {
		suite.AddProperty(d.titleOf(&p), text.OneLine(p.State))
	}
	unknown := "unknown because the run ended without a quorum"
	if run.NoMachines || r.CannotCommit {
		unknown = "unknown because of a technical failure"
	}
	if r.ProgramFailed() {
		unknown = programEnded(run.words(), r)
	}
	for _, f := range run.findings() {
		_, state := run.words().Unfolded().Finding(r, f.index)
		found := terse.Only(r.NoQuorum && !f.Settled || r.ProgramFailed(), unknown+"; ") + "found: "
		// A build server knows a test by its name, so this keeps the ids.
		add("expect", f.Text, run.statusOf(&f), seeds.ofExpectation(f.index), found+state, d.of(&f)...)
	}
	if lacksOutcome(r) || seeds.outcome.Unknown > 0 {
		add("run", "has an outcome", sim.StatusUnknown, seeds.outcome, unknown, technical...)
	}
	if run.NoMachines {
		return suite
	}
	for _, c := range r.Checks {
		status := sim.StatusHeld
		if !c.Held {
			status = sim.StatusFailed
		}
		add("check", c.Name, status, seeds.checks[c.Name], c.Detail)
	}
	if p := run.Replays; p != nil {
		add("replay", "every replay gives the same record", p.status(), Tally{}, p.String())
	}
	return suite
}

// lacksOutcome reports whether the status of a run is unknown, although none of its expectations may show that.
func lacksOutcome(r *sim.Report) bool { return r.NoQuorum && len(r.Findings) == 0 || r.ProgramFailed() }

// causesInMessage is how many causes the one line of a failure has. Some build servers show no more than this line.
const causesInMessage = 3

// resultWith returns a failure or an error with its causes, and the other technical causes of its run.
func resultWith(kind, detail string, causes, others []cause) *junit.Result {
	result := &junit.Result{Type: kind, Message: firstLines(detail, 1), Data: text.Clean(detail)}
	for _, c := range causes[:min(len(causes), causesInMessage)] {
		result.Message = wording.Sentence(result.Message) + " " + c.Text
	}
	if len(causes) > 0 {
		result.Data += "\n" + causeLines(causes)
	}
	if len(others) > 0 {
		result.Data += "\n\nAlso in this run:\n" + causeLines(others)
	}
	return result
}

// causeLines writes each cause on a line, with the log of a program below it.
func causeLines(all []cause) string {
	var lines []string
	for _, c := range all {
		lines = append(lines, c.labelled())
		lines = append(lines, quotedLog(c.Log)...)
	}
	return strings.Join(lines, "\n")
}
