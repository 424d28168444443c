package stress

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/faultfile"
)

// Result says which faults change an outcome of a scenario.
type Result struct {
	Scenario  string     `json:"scenario"`
	Seed      int64      `json:"seed"`
	Plans     []Plan     `json:"plans"`       // without an added fault
	Findings  []*Finding `json:"findings"`    // the worst first
	CanBeDown []string   `json:"can_be_down"` // each of these can be down for the whole run
	NotTried  NotTried   `json:"not_tried"`

	// WithoutWaiting is what is otherwise in the file as it is: its own faults make answers come too early.
	WithoutWaiting []Change `json:"without_answers_wait,omitempty"`

	scenario *scenarios.Scenario
	base     *sim.Report
}

// Plan is a plan with its outcome.
type Plan struct {
	ID string `json:"plan"`
	Outcome
}

// Outcome is how a plan stands when the run ends.
type Outcome struct {
	Vote      terms.Outcome `json:"outcome"` // or NeverProposed
	Agreement terms.Status  `json:"agreement,omitempty"`
}

// NeverProposed is the outcome of a plan whose proposal is not recorded.
const NeverProposed terms.Outcome = "never-proposed"

func outcomeOf(v *terms.PlanView) Outcome {
	o := account.OutcomeOf(v)
	if !o.Proposed {
		return Outcome{Vote: NeverProposed}
	}
	return Outcome{o.Vote, o.Agreement}
}

// Change is a plan with another outcome than without the added fault.
type Change struct {
	Plan
	Was       Outcome `json:"was"`
	Sooner    bool    `json:"expires_sooner,omitempty"` // its agreement expires in both runs, but sooner in this one, for lack of an extension
	OtherText bool    `json:"other_text,omitempty"`     // it is adopted in both runs, but with different texts
}

// Kind is a kind of fault.
type Kind string

// The kinds of faults.
const (
	Crash    Kind = "crash"    // the capital's machine is down
	Isolate  Kind = "isolate"  // the capital is cut off from all others
	Cut      Kind = "cut"      // its line to the leader is cut
	Quorum   Kind = "quorum"   // all lines are cut, so nothing can be recorded
	Election Kind = "election" // the leader fails for a minute, and the capital wins the election
	Draw     Kind = "draw"     // the capital wins an election that the file's own faults cause
)

var kinds = []Kind{Draw, Crash, Isolate, Cut, Quorum, Election}

// Effect says how bad a finding is.
type Effect string

// The effects, the worst first.
const (
	Adopts Effect = "adopts" // a plan is adopted that otherwise is not
	Loses  Effect = "loses"  // an adopted plan is lost, or its agreement ends or never begins
	Alters Effect = "alters" // a plan fails in another way, or its agreement changes otherwise
	Delays Effect = "delays" // a plan is not decided when the run ends
)

var effects = []Effect{Adopts, Loses, Alters, Delays}

// Finding is the shortest fault of one target that makes some changes.
type Finding struct {
	Kind    Kind           `json:"fault"`
	Capital string         `json:"capital,omitempty"` // "" for Quorum
	Leader  string         `json:"leader,omitempty"`  // for Cut: the other end; for Election and Draw: who leads otherwise
	From    terms.Instant  `json:"from"`
	For     terms.Duration `json:"for"`            // a minute less does not make the changes; 0 for Draw
	UpTo    terms.Duration `json:"up_to,omitzero"` // a minute more does not make them either; 0: all longer faults that were tried do
	Effect  Effect         `json:"effect"`
	Changes []Change       `json:"changes"`
	Elected []string       `json:"if_elected,omitempty"` // it needs these winners of elections
	Steps   []string       `json:"steps"`                // the lines that its file adds to the script
	Cure    string         `json:"cure,omitempty"`       // for Draw: the line that decides the election as it went without the finding

	Name string `json:"name"` // of its file
	Text string `json:"-"`    // of its file

	run trial

	needsOnlyElection bool // the fault matters only because it changes who is elected
}

// NotTried says where the search was narrower than usual.
type NotTried struct {
	Capitals     []string `json:"capitals"`            // these had no faults, since the runs are slow
	SomeMoments  []Kind   `json:"some_moments"`        // these faults were tried at only some of the moments, for the same reason
	Restarted    []string `json:"restarted,omitempty"` // these were not down throughout, since the file restarts them
	OtherWinners bool     `json:"other_winners"`       // an added fault caused an election whose winner can matter
	Unrepeatable bool     `json:"unrepeatable"`        // a change is left out, since its file did not show it again
}

// Shortest returns the shortest fault that changes an outcome, or nil if there is none.
func (r *Result) Shortest() (found *Finding) {
	for _, f := range r.Findings {
		if f.Kind != Draw && (found == nil || f.For < found.For) {
			found = f
		}
	}
	return found
}

// changesIn compares a run with the one without an added fault, in the order of the file's plans.
func (t *tester) changesIn(r *sim.Report) (all []Change) {
	for _, p := range t.file.Scenario.Plans {
		now, was := planIn(r, p.ID), planIn(t.base, p.ID)
		c := Change{Plan: Plan{p.ID, outcomeOf(now)}, Was: outcomeOf(was)}
		switch {
		case account.Differs(now, was):
		case now.Outcome != terms.Adopted:
			continue
		case account.EndedSooner(now, was) && now.Agreement.Until < was.Agreement.Until:
			c.Sooner = true
		case account.OtherText(now, was):
			c.OtherText = true
		default:
			continue
		}
		all = append(all, c)
	}
	return all
}

func planIn(r *sim.Report, id string) *terms.PlanView {
	return &r.Plans[slices.IndexFunc(r.Plans, func(v terms.PlanView) bool { return v.ID == id })]
}

func (c Change) effect() Effect {
	holds := func(o Outcome) bool { return o.Agreement == terms.InForce || o.Agreement == terms.Expired }
	switch {
	case c.Was.Vote != terms.Adopted && c.Vote == terms.Adopted:
		return Adopts
	case c.Vote == terms.Open, c.Vote == NeverProposed:
		return Delays
	case c.Was.Vote == terms.Adopted && c.Vote != terms.Adopted, c.Sooner:
		return Loses
	case holds(c.Was) && c.Agreement != c.Was.Agreement && c.Agreement != terms.InForce:
		return Loses
	}
	return Alters
}

// newFinding returns the finding of a trial in which some changes are seen.
func newFinding(kind Kind, run trial, changes []Change, faults ...faultfile.Fault) *Finding {
	f := &Finding{Kind: kind, From: run.file.Scenario.Start.Add(faults[0].At), For: faults[0].For, Effect: Delays, Changes: changes, run: run}
	for _, c := range changes {
		f.Effect = effects[min(slices.Index(effects, f.Effect), slices.Index(effects, c.effect()))]
	}
	for _, x := range faults {
		f.Steps = append(f.Steps, x.String())
	}
	return f
}

// writeFiles gives each finding its file.
func (r *Result) writeFiles() error {
	names := faultfile.Names{}
	for _, f := range r.Findings {
		var expect []string
		for _, c := range f.Changes {
			expect = append(expect, r.expectation(f, c))
		}
		id := names.New(r.Scenario, string(f.Kind), f.Capital)
		file, err := f.run.file.Finished(id, "Found by parley stress in "+r.Scenario+". "+r.sentence([]*Finding{f}), expect)
		if err != nil {
			return err
		}
		f.Name, f.Text = id+".yaml", file.Text
	}
	return nil
}

// expectation writes what holds with the fault of a finding, and not without it.
func (r *Result) expectation(f *Finding, c Change) string {
	v := planIn(f.run.Report, c.ID)
	o := account.OutcomeOf(v)
	switch {
	case c.Sooner:
		return faultfile.Expectation(c.ID, o, "within: "+faultfile.Duration(v.Agreement.Until.Sub(f.run.file.Scenario.Start)))
	case c.OtherText:
		tests := differences(v.Terms, planIn(r.base, c.ID).Terms)
		return faultfile.Expectation(c.ID, o, "version: "+strconv.Itoa(v.Version), "terms: "+scenarios.WriteTests(tests))
	}
	return faultfile.Expectation(c.ID, o)
}

// differences returns a test for each article in which a text differs from another. The text passes them.
func differences(text, other []terms.Setting) (all []terms.Test) {
	for _, x := range text {
		isSame := func(y terms.Setting) bool { return y.Term == x.Term && y.Value.Equal(x.Value) }
		if !slices.ContainsFunc(other, isSame) {
			all = append(all, terms.Test{Term: x.Term, Op: terms.OpIn, Values: []terms.Value{x.Value}})
		}
	}
	for _, y := range other {
		if unset := (terms.Test{Term: y.Term, Op: terms.OpUnset}); unset.Holds(text) {
			all = append(all, unset)
		}
	}
	return all
}
