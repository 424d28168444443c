package why

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/explain/replay"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	prose "github.com/parley-sim/parley/sim/text"
)

// SmallCase is a failed expectation with only those faults that it needs: see [Shrink].
type SmallCase struct {
	Line    int           `json:"line"` // of the expectation
	Plan    string        `json:"plan"` // that the failure is about; can be ""
	Want    string        `json:"want"`
	Got     string        `json:"got"`
	Faults  []NeededFault `json:"faults"`
	Of      int           `json:"of"`      // how many faults the file has
	Minimal bool          `json:"minimal"` // without any one of the faults, the failure is gone; false if the search was cut short
	File    string        `json:"-"`       // the text of the scenario with only these faults

	base      *sim.Report
	failures  int  // of the file's run: see countFailures
	isUnknown bool // the run ended without a quorum, and the missing moves could have met the expectation
}

// NeededFault is a fault of a [SmallCase].
type NeededFault struct {
	Line   int    `json:"line"`
	At     string `json:"at"` // as a file writes it; for a step that waits for a condition, the earliest time, or ""
	Text   string `json:"text"`
	Leader string `json:"leader,omitempty"` // the node that the case names in place of "leader"
}

func (x *shrinker) caseOf(faults []model.Step) *SmallCase {
	s, found := x.base.Scenario, x.base.Findings[x.failure.index]
	c := &SmallCase{Line: found.Pos.Line, Plan: x.failure.part.PlanID(), Of: len(replay.Faults(s.Script)),
		base: x.base, failures: countFailures(x.base), isUnknown: x.base.NoQuorum && !found.Settled}
	narrowed := *x.base
	narrowed.Findings = slices.Clone(narrowed.Findings)
	narrowed.Findings[x.failure.index].Facts = x.failure.facts
	c.Want, c.Got = wording.WordsIn(s).InFileTimes(x.base).Finding(&narrowed, x.failure.index)
	for _, step := range faults {
		f := NeededFault{Line: step.Pos.Line, Text: prose.OneLine(step.Text), Leader: step.Fault.Leader}
		if step.At != nil {
			at, _ := policy.DrawStep(x.base.Seed, &step, 0) // the step has its key
			f.At = s.WriteExactTime(at)
		}
		c.Faults = append(c.Faults, f)
	}
	return c
}

// Write writes the expectation and its faults.
func (c *SmallCase) Write(w io.Writer, o report.Options) error {
	s, p := c.base.Scenario, prose.NewPage(prose.Options(o))
	place := func(line int) string { return fmt.Sprint(prose.Clean(cmp.Or(s.File, s.ID)), ":", line) }
	mark := "FAILED"
	if c.isUnknown {
		mark = "UNKNOWN"
	}
	p.Line(p.Styled(prose.Bold, mark+"  "+place(c.Line)))
	p.Para(prose.Plain, "  want: ", "        ", c.Want)
	p.Para(prose.Plain, "  got:  ", "        ", c.Got)
	p.Blank()
	if len(c.Faults) < c.Of {
		p.Line(fmt.Sprintf("It still fails with only %d of the %d faults:", len(c.Faults), c.Of))
	} else {
		p.Line("It fails with the file's " + prose.Count(c.Of, "fault") + ":")
	}
	var rows [][]string
	for _, f := range c.Faults {
		if f.Leader != "" {
			f.Text += " (" + s.Charter.Name(f.Leader) + " was leader)"
		}
		rows = append(rows, []string{place(f.Line), f.At, f.Text})
	}
	p.Table("  ", nil, rows)
	where := ""
	if len(c.Faults) < c.Of { // in the whole file, other faults can cause the same failure
		where = " in the reduced scenario"
	}
	switch {
	case !c.Minimal:
		p.Line("The search was not finished, so fewer faults may be enough.")
	case len(c.Faults) == 1:
		p.Line("Without it, this failure goes away" + where + ".")
	default:
		p.Line("Without any one of these, this failure goes away" + where + ".")
	}
	if c.failures > 1 {
		p.Line(fmt.Sprintf("This is the first of %d failures. The others can have other causes.", c.failures))
	}
	_, err := io.WriteString(w, p.String())
	return err
}

// WriteCount writes how many plans of a stream are in force, and explains none.
func WriteCount(w io.Writer, r *sim.Report, o report.Options) error {
	p := prose.NewPage(prose.Options(o))
	p.Para(prose.Faint, "", "", fmt.Sprintf("%s · seed %d", r.Scenario.ID, r.Seed))
	p.Para(prose.Plain, "", "", report.AddedSteps(r.Scenario))
	plan, words := account.ReadRecord(r), wording.WordsIn(r.Scenario)
	var plans []overview.Plan
	for _, v := range r.Plans {
		plans = append(plans, overview.PlanOf(plan(v.ID), words))
	}
	p.Para(prose.Plain, "", "", overview.Sentences(plans)[0])
	p.Blank()
	_, err := io.WriteString(w, p.String())
	return err
}
