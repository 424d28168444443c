package stress

import (
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// If plans are separate, a start needs only the plans that are under way between it and the next start. No fault
// changes a plan that is over, and the next start does the same to a later plan with a shorter fault.
// That holds only for steady runs: under a fault of "leader", an early crash can change whom a later step hits.

// part is what the model plays for the lengths from one start: the file, or some of its plans.
type part struct {
	scenario *model.Scenario
	replays  *replay.Player
	base     *sim.Report // its run without an added fault
}

func (t *tester) whole() part { return part{t.file.Scenario, t.replays, t.base} }

// narrowed returns the part that a start needs, and the run of that part with the probe's fault.
func (s *search) narrowed(p probe) (part, *sim.Report) {
	file := s.file.Scenario
	if p.moves == 0 || !hasSeparatePlans(file) {
		return s.whole(), p.run
	}
	begun, unfinished := plansBefore(file, p.next), plansFrom(s.base, file.Start.Add(p.fault.At))
	some := withOnly(*file, func(id string) bool { return begun[id] && unfinished[id] })
	if len(some.Plans) == len(file.Plans) {
		return s.whole(), p.run
	}
	replays, err := s.replays.Under(some)
	if err != nil {
		return s.whole(), p.run
	}
	// The part must agree with both runs of the whole file that are at hand.
	agrees := func(r, ofWhole *sim.Report) bool { return r != nil && len(changesBetween(ofWhole, r)) == 0 }
	base, _ := replays.ModelFaults(s.ctx, some.Script)
	run, _ := replays.ModelFaults(s.ctx, scriptWith(some, p.fault))
	if !agrees(base, s.base) || !agrees(run, p.run) {
		return s.whole(), p.run
	}
	return part{some, replays, base}, run
}

// scriptWith returns a scenario's script with a fault, for the model.
func scriptWith(s *model.Scenario, f faultfile.Fault) []model.Step {
	faults := []faultfile.Fault{f}
	if f.Kind == model.FaultCut { // the model must be told who has won the elections so far
		faults = []faultfile.Fault{{Kind: model.FaultChair, Capitals: f.Capitals[:1], At: f.At}, f}
	}
	return faultfile.Script(s.Script, faults...)
}

// withOnly returns a scenario with only some of its plans and their moves, and without expectations.
func withOnly(s model.Scenario, keeps func(plan string) bool) *model.Scenario {
	s.Plans = slices.DeleteFunc(slices.Clone(s.Plans), func(x model.Plan) bool { return !keeps(x.ID) })
	s.Script = slices.DeleteFunc(slices.Clone(s.Script), func(x model.Step) bool {
		return x.Move != nil && !keeps(x.Move.Plan)
	})
	s.Expect = nil
	return &s
}

// plansBefore returns the plans that have a step before a time, or any step if that time is 0.
func plansBefore(s *model.Scenario, end terms.Duration) map[string]bool {
	all := map[string]bool{}
	for i := range s.Script {
		if x := &s.Script[i]; x.Move != nil && (end == 0 || x.At.Min < end) {
			all[x.Move.Plan] = true
		}
	}
	return all
}

// plansFrom returns the plans of a run that are not over before an instant.
func plansFrom(r *sim.Report, from terms.Instant) map[string]bool {
	all := map[string]bool{}
	for i := range r.Timeline {
		it := &r.Timeline[i]
		if it.Move != nil && (it.At >= from || it.Move.Index == 0) { // a move without an index can still be waiting
			all[it.Move.Plan] = true
		}
		for _, e := range it.Events {
			all[e.Plan] = all[e.Plan] || e.Time >= from
		}
	}
	for i := range r.Plans {
		v := &r.Plans[i]
		all[v.ID] = all[v.ID] || v.Outcome == terms.Open
	}
	return all
}

// hasSeparatePlans reports whether each plan would fare the same without the others. It names what is
// allowed, so that a new kind of step or plan counts as a link.
func hasSeparatePlans(s *model.Scenario) bool {
	isLinked := func(p model.Plan) bool {
		d := &p.Draft
		allowed := terms.Draft{Title: d.Title, Procedure: d.Procedure, Terms: d.Terms}
		if !s.RunsOn { // otherwise any open plan can prolong the run until the agreement has expired
			allowed.Lasts = d.Lasts
		}
		return !reflect.DeepEqual(*d, allowed)
	}
	plainVerbs := []terms.Verb{terms.VerbPropose, terms.VerbAmend, terms.VerbSay}
	links := func(x model.Step) bool {
		m := x.Move
		isPlain := m == nil || m.If == nil && (m.IsAnswer() || slices.Contains(plainVerbs, m.Verb))
		return !isPlain || x.At == nil || x.When != nil
	}
	hasPolicy := func(p model.Party) bool { return p.Policy != nil }
	isScripted := !slices.ContainsFunc(s.Parties, hasPolicy) && !drawsTimes(s)
	return isScripted && !slices.ContainsFunc(s.Plans, isLinked) && !slices.ContainsFunc(s.Script, links)
}
