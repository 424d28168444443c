// Package sweep plays one scenario many times with different inputs. It reports how often each
// outcome was seen, how long agreement took, who blocked it, and on which input the outcome
// depends.
//
// The inputs of a run follow from the configuration and the run's number alone. So the parts of a
// sweep can be played on different computers. Together, they give the result of the whole sweep.
//
// Technical and political outcomes are counted separately. If the nodes had no quorum
// at the end, the outcome of an undecided plan is "unknown", not "open".
package sweep

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/replay"
	"github.com/parley-sim/parley/sim/policy"
)

// MaxRuns is the highest number of runs that a sweep may have.
const MaxRuns = 10_000_000

// Config describes a sweep. Equal configurations give the same runs.
type Config struct {
	Version  string   `json:"version"`  // versions of parley and Go; results of different versions cannot be merged
	Scenario string   `json:"scenario"` // id of the scenario
	Text     string   `json:"text"`     // text of the scenario file
	Vary     []string `json:"vary"`     // the values of --vary; New adds the seed if there are none, or if the scenario depends on it
	Seed     int64    `json:"seed"`     // seed of the sweep, from which the values of all inputs are drawn
	Runs     int      `json:"runs"`     // number of runs of the whole sweep, even if the sweep is played in parts
	Direct   bool     `json:"direct"`   // true: play on the state machine alone, without Raft

	Added []model.Added `json:"added,omitempty"` // the steps of Text that come from --with
}

func (c *Config) addedSteps() (all []string) {
	for _, a := range c.Added {
		all = append(all, a.Text)
	}
	return all
}

// Sweep is a checked configuration and its scenario. Several goroutines may use it.
type Sweep struct {
	Config
	Base       *model.Scenario // the scenario of the file, in which nothing varies
	inputs     []*input        // what varies from run to run
	votes      *votes          // nil unless the rule or the veto varies
	objections objections
	names      map[*input]string // what a table calls each input
	program    *sim.Program      // the scenario, ready to be played without Raft
	first      bool              // the sweep comes from a results file of format 1

	hasChance   bool // two runs of the same case can differ
	hasOldDraws bool // it comes from a results file, and a new sweep with its flags would give the runs other inputs
	rounds      int  // how many runs each case has; 0 unless there are several cases, and they are balanced
}

// New returns the sweep of a configuration. The error says what is wrong with the configuration.
// New refuses a scenario that [sim.Play] refuses. If the cases fit into the runs, it rounds
// the number of runs down to a multiple of the number of cases.
func New(c Config, s *model.Scenario) (*Sweep, error) {
	if c.Runs < 2 || c.Runs > MaxRuns {
		return nil, fmt.Errorf("a sweep must have 2 to %s runs, not %s", withCommas(MaxRuns), withCommas(c.Runs))
	}
	if len(sim.Programs(s)) > 0 {
		return nil, errors.New("cannot sweep a scenario that uses external programs; " +
			"replace them with ordinary policies, or use \"parley run --allow-programs\" for a single run")
	}
	if err := replay.Raft(nil).Check(context.Background(), s); err != nil {
		return nil, err
	}
	if len(c.Vary) == 0 {
		c.Vary = []string{"seed"}
	}
	c.Scenario = s.ID
	w := &Sweep{Config: c, Base: s, names: map[*input]string{}}
	for _, spec := range c.Vary {
		if err := w.addInputs(spec); err != nil {
			return nil, fmt.Errorf("--vary %.80s: %w", spec, err)
		}
	}
	if err := w.votes.prepare(); err != nil {
		return nil, err
	}
	if err := w.prepareObjections(); err != nil {
		return nil, err
	}
	if w.Direct && w.onlySeedVaries() && !drawsFromSeed(s) && !s.Bargains() {
		return nil, errors.New("no time in this scenario is random (it has no range such as 1d..2d), so with --direct all runs " +
			"would be the same: vary something other than the seed, such as a term (--vary TERM=VALUE,VALUE)")
	}
	if !slices.ContainsFunc(w.inputs, func(in *input) bool { return in.count != 1 }) {
		return nil, fmt.Errorf("the inputs of all %d runs are the same, since --vary gives each input only one value (%s): list more values", w.Runs, strings.Join(w.Vary, ", "))
	}
	if !w.isEarlier() && !w.seedVaries() && w.dependsOnSeed() {
		w.Vary = append(slices.Clip(w.Vary), "seed")
		if err := w.addInputs("seed"); err != nil {
			return nil, err
		}
	}
	w.hasChance = w.runsCanDiffer()
	w.hasOldDraws = w.isEarlier()
	if !w.isEarlier() {
		w.cover()
	}
	var err error
	w.program, err = sim.CompileBrief(s)
	return w, err
}

// addInputs adds the inputs that a value of --vary names.
func (w *Sweep) addInputs(spec string) error {
	inputs, err := w.parseVary(spec)
	if err != nil {
		return err
	}
	for _, in := range inputs {
		for _, what := range in.replaces {
			if i := slices.IndexFunc(w.inputs, func(x *input) bool { return slices.Contains(x.replaces, what) }); i >= 0 {
				return fmt.Errorf("%s is already varied by --vary %.80s; use only one of the two", what, w.inputs[i].spec)
			}
		}
		w.names[in] = in.nameIn(spec, len(inputs))
		in.random, in.assigned = policy.Hash(w.Seed, in.keys[0]), map[int]uint64{}
		w.inputs = append(w.inputs, in)
	}
	return nil
}

// isEarlier reports whether the sweep comes from a results file of format 1 or 2, and so keeps the draws of that format.
func (w *Sweep) isEarlier() bool { return w.Base.Origin.IsEarlier() }

func (w *Sweep) onlySeedVaries() bool { return len(w.inputs) == 1 && w.inputs[0].isSeed() }

// seedOf returns the seed with which a run is played.
func (w *Sweep) seedOf(run int) int64 {
	if i := slices.IndexFunc(w.inputs, (*input).isSeed); i >= 0 {
		return int64(w.inputs[i].draw(run))
	}
	return w.Base.Seed
}

func (w *Sweep) hasRandomFaults() bool {
	return slices.ContainsFunc(w.inputs, func(in *input) bool { return in.faults != nil })
}

// drawsFromSeed reports whether any time in the scenario is random, so that it depends on the seed.
// This is so if the script, an expectation or a policy has a range such as 1d..2d.
func drawsFromSeed(s *model.Scenario) bool {
	drawn := func(x *model.Span) bool { return x != nil && x.IsRange() }
	return slices.ContainsFunc(s.Script, func(x model.Step) bool { return drawn(x.At) || drawn(&x.After) }) ||
		slices.ContainsFunc(s.Expect, func(x model.Expectation) bool { return drawn(x.At) }) ||
		slices.ContainsFunc(s.Parties, func(p model.Party) bool { return p.Policy != nil && drawn(&p.Policy.RepliesIn) })
}

// Variant returns the scenario of a run: a copy in which each input has its value in this run. Runs
// are counted from 1.
func (w *Sweep) Variant(run int) *model.Scenario { return w.variantOf(w.baseOf(run), run) }

// withoutRandomFaults is Variant without the run's random faults.
func (w *Sweep) withoutRandomFaults(run int) *model.Scenario {
	return applied(w.baseOf(run), slices.DeleteFunc(slices.Clone(w.inputs), func(in *input) bool { return in.faults != nil }), run)
}

// variantOf applies the inputs of a run, except for the rule and the veto, to a copy of a scenario.
func (w *Sweep) variantOf(base *model.Scenario, run int) *model.Scenario {
	return applied(base, w.inputs, run)
}

func applied(base *model.Scenario, inputs []*input, run int) *model.Scenario {
	s := *base
	s.Parties, s.Plans, s.Script = slices.Clone(s.Parties), slices.Clone(s.Plans), slices.Clip(s.Script)
	for i := range s.Plans {
		s.Plans[i].Draft.Terms = slices.Clone(s.Plans[i].Draft.Terms)
	}
	for i := range s.Parties {
		if s.Parties[i].Policy != nil {
			p := *s.Parties[i].Policy
			p.RedLines, p.Needs = slices.Clone(p.RedLines), slices.Clone(p.Needs)
			if p.Concession != nil {
				p.Concession = new(*p.Concession)
			}
			s.Parties[i].Policy = &p
		}
	}
	for _, last := range []bool{false, true} {
		for _, in := range inputs {
			if in.last == last {
				in.apply(&s, in.draw(run))
			}
		}
	}
	for i := range s.Parties { // remove the red lines and needs that are switched off
		if p := s.Parties[i].Policy; p != nil {
			none := func(l []terms.Test) bool { return len(l) == 0 }
			p.RedLines, p.Needs = slices.DeleteFunc(p.RedLines, none), slices.DeleteFunc(p.Needs, none)
		}
	}
	return &s
}
