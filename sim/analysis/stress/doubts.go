package stress

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// A fault can leave every outcome as it is only because the script has no vote for the capital that it hits.
// The search for findings compares outcomes, so it cannot see that.

// Doubt is a fault after which the report of the run cannot tell whether it decided some plans.
type Doubt struct {
	Plans      []string `json:"plans"`
	Unscripted []string `json:"unscripted,omitempty"` // the capitals whose votes the script lacks
	Step       string   `json:"step,omitempty"`       // the fault, as a step of the script; "" for the file's own faults
}

// doubtIn returns the doubt about the plans of a run other than the known ones, or nil.
func doubtIn(r *sim.Report, known []string) *Doubt {
	d := &Doubt{}
	for _, p := range account.WithoutReplays(r) {
		if p.Cause == account.MaybeFault && !slices.Contains(known, p.View.ID) {
			d.Plans = append(d.Plans, p.View.ID)
			d.Unscripted = union(d.Unscripted, p.Unscripted(r.Scenario))
		}
	}
	if d.Plans == nil {
		return nil
	}
	return d
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// addDoubt adds a doubt, unless it is nil, or earlier ones have named its plans and capitals.
func (r *Result) addDoubt(d *Doubt) {
	if d == nil {
		return
	}
	plans, capitals := r.doubted()
	if len(union(plans, d.Plans)) > len(plans) || len(union(capitals, d.Unscripted)) > len(capitals) {
		r.Doubts = append(r.Doubts, *d)
	}
}

// doubted returns the plans and the capitals of all doubts.
func (r *Result) doubted() (plans, capitals []string) {
	for _, d := range r.Doubts {
		plans, capitals = union(plans, d.Plans), union(capitals, d.Unscripted)
	}
	return plans, capitals
}

// findDoubt looks for a fault of the target that may change an outcome. Only real Raft can say yes.
func (s *search) findDoubt() error {
	faults := s.keepingFromVotes()
	if len(faults) == 0 {
		return nil
	}
	if few := 2; s.budget.isTight() && len(faults) > few && s.modelled(faults[0]) == nil {
		faults, s.unfinished = faults[:few], true
	}
	var known []string
	if d := doubtIn(s.base, nil); d != nil {
		known = d.Plans
	}
	for _, f := range faults {
		if r := s.modelled(f); r != nil && doubtIn(r, known) == nil {
			continue
		}
		run, err := s.tryUnwritten(f)
		if err != nil {
			return err
		}
		if s.doubt = doubtIn(run.Report, known); s.doubt != nil {
			s.doubt.Step = f.In(s.file.Scenario)
			return nil
		}
	}
	return nil
}

// keepingFromVotes returns the faults that leave a capital of the target no chance in a vote that it does not answer.
// A crash must cover the end of the vote, for which a brief one is enough. A partition must cover the whole vote.
func (s *search) keepingFromVotes() (all []faultfile.Fault) {
	if s.kind != Crash && s.kind != Partition {
		return nil
	}
	add := func(start, length terms.Duration) {
		f, _ := s.fault(max(0, start))
		if s.Survives == 0 || length <= s.Survives {
			all = append(all, f.Lasting(length))
		}
	}
	brief := s.brief(s.Survives)
	for _, v := range s.unansweredVotes() {
		if s.kind == Partition {
			add(v.from, v.until-v.from+brief)
			continue
		}
		add(v.until-brief, brief)
		add(v.until, brief) // for a vote that a move closes
	}
	return all
}

// voteTime is when a vote on one text in one stage begins and ends.
type voteTime struct{ from, until terms.Duration }

// unansweredVotes returns the votes of the run without an added fault that lack the answer of a scripted capital of the target.
func (s *search) unansweredVotes() (all []voteTime) {
	type vote struct {
		from     terms.Duration
		answered []string
	}
	open := map[string]*vote{}
	end := func(plan string, until terms.Duration) {
		v := open[plan]
		delete(open, plan)
		for _, p := range s.file.Scenario.Parties {
			if v != nil && p.Policy == nil && s.hits(p.Capital) && !slices.Contains(v.answered, p.Capital) {
				all = append(all, voteTime{v.from, until})
				return
			}
		}
	}
	for i := range s.base.Record {
		e := &s.base.Record[i]
		if v := open[e.Move.Plan]; v != nil && e.Move.IsAnswer() && !e.Result.Refused {
			v.answered = append(v.answered, e.Move.Capital)
		}
		for _, x := range e.Result.Events {
			if x.Tally != nil || x.Kind == terms.EventDecided {
				end(x.Plan, s.sinceStart(x.Time))
			}
			if isNews(x) {
				open[x.Plan] = &vote{from: s.sinceStart(x.Time)}
			}
		}
	}
	for _, p := range s.file.Scenario.Plans {
		end(p.ID, reachOf(s.file.Scenario, s.base))
	}
	return all
}

// Uncertainty says which outcomes a fault may change, and what the file must say to tell. With [Options.Survives],
// it is about faults of at most that length. It returns "" if there are no [Result.Doubts].
func (r *Result) Uncertainty() string {
	if len(r.Doubts) == 0 {
		return r.unfinished()
	}
	plans, capitals := r.doubted()
	for i, id := range plans {
		plans[i] = r.planName(id)
	}
	sentence := "The script's own faults may have changed the outcome of " + text.Join(plans, "and") + "."
	if i := slices.IndexFunc(r.Doubts, func(d Doubt) bool { return d.Step != "" }); i >= 0 {
		sentence = "A fault may change the outcome of " + text.Join(plans, "and") + ", such as " + r.Doubts[i].Step + "."
	}
	if len(capitals) > 0 {
		sentence += " " + wording.AskForVotes(&r.scenario.Charter, capitals)
	}
	return text.OneLine(sentence)
}

func (r *Result) writeDoubts(page *text.Page) {
	if len(r.Doubts) == 0 {
		return
	}
	page.Gap()
	page.Para(text.Plain, "", "", r.Uncertainty())
}
