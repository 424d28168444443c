package why

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/positions"
)

// text returns the text from which changes of values start: the last version of the plan or, if
// capitals write versions by themselves, the one in the file.
func (f *changeFinder) text() []terms.Setting {
	if f.view.Version == 0 || f.scenario.Bargains() {
		return f.scenario.Plan(f.view.ID).Draft.Terms
	}
	return f.view.Terms
}

// findProspect says whether some text of the plan can pass. It leaves the prospect nil if the plan
// was adopted, unless nobody wrote it, and if the members change, since the search for a text has fixed voters.
func (x *changeSearch) findProspect() error {
	if x.scenario.ChangesMembers() {
		return nil
	}
	plan := x.scenario.Plan(x.view.ID)
	unwritten := plan != nil && positions.IsStartingText(x.scenario, plan)
	if phaseOf(x.view) != notAdopted && !unwritten {
		return nil
	}
	talks, err := briefing.Play(x.ctx, x.scenario)
	if err != nil {
		return err
	}
	x.prospect = talks.Prospect(x.view.ID, x.text())
	if !x.hasLimits() && !unwritten {
		return nil
	}
	x.nearest = slices.DeleteFunc([]*feasible.Deal{x.prospect.Nearest, x.prospect.ForAll}, func(d *feasible.Deal) bool { return !talks.MayShow(d) })
	if (x.prospect.Limits > 0 || unwritten) && !x.faultsChangedAText() {
		x.lead = talks.SummaryBeside(x.view.ID, x.adoptedPlans()).Lines
	}
	return nil
}

func (x *changeSearch) adoptedPlans() (ids []string) {
	for _, v := range x.base.Plans {
		if v.Outcome == terms.Adopted {
			ids = append(ids, v.ID)
		}
	}
	return ids
}

// faultsChangedAText reports whether a plan has another last text without faults. The briefing plays no
// faults, so it would speak of a text that this run does not have.
func (x *changeSearch) faultsChangedAText() bool {
	faultless := account.RunOf(x.scenario, x.base).Faultless()
	return faultless != nil && slices.ContainsFunc(x.scenario.Plans, func(p model.Plan) bool {
		return !terms.SameSettings(lastText(x.base, &p), lastText(faultless, &p))
	})
}

// lastText returns the text of a plan at the end of a run, or that of the file if nobody proposed it.
func lastText(r *sim.Report, p *model.Plan) []terms.Setting {
	if v := planOf(r, p.ID); v != nil && v.Version > 0 {
		return v.Terms
	}
	return p.Draft.Terms
}

// addProspect adds the first facts of an answer: what the briefing says could pass.
func (x *changeSearch) addProspect(a *Answer) {
	if p := x.prospect; p != nil {
		a.Prospect, a.lead = &Prospect{p.CanPass, p.AllAccept, p.Exact}, x.lead
	}
	for _, l := range a.lead {
		a.Facts = append(a.Facts, Fact{l.Text, append([]string{}, l.Capitals...), append([]string{}, l.Terms...)})
	}
}

// findTexts plays the nearest text that can pass, and the nearest that all accept. It returns those
// that lead to the goal and are not among the flips.
func (x *changeSearch) findTexts(flips []*trial) (found []*trial) {
	if x.prospect == nil || x.goal.Name != "adopted" {
		return nil
	}
	for _, d := range x.nearest {
		if len(d.Changes) < 2 { // each single change was played
			continue
		}
		t := &trial{}
		for _, c := range d.Changes {
			t.changes = append(t.changes, x.changeTo(c))
		}
		if x.play(t); t.succeeds() && !slices.ContainsFunc(slices.Concat(flips, found), func(o *trial) bool { return x.covers(o, t) }) {
			found = append(found, t)
		}
	}
	return found
}

// covers reports whether a flip sets no other terms than a text does, leaves none out, and crosses
// no more limits.
func (x *changeSearch) covers(flip, text *trial) bool {
	if !flip.hasOnly(KindValue) || slices.ContainsFunc(flip.changes, func(c *Change) bool {
		return c.variant == "" || !slices.ContainsFunc(text.changes, func(o *Change) bool { return o.target == c.target })
	}) {
		return false
	}
	own, _ := x.crossingsOf(flip)
	other, _ := x.crossingsOf(text)
	return len(own) <= len(other)
}

// changeTo returns the change that gives a term of the plan's text another value. It edits the last
// amendment that has set the term, else the plan.
func (f *changeFinder) changeTo(c feasible.Change) *Change {
	for _, r := range slices.Backward(f.roundsOf(f.view.ID)) {
		if step := f.stepOf(r.openedBy); step >= 0 && r.openedBy.Verb == terms.VerbAmend && feasible.ValueIn(r.openedBy.Set, c.Term) != nil {
			return f.valueChange(c.Term, c.From, c.To, f.amendmentName(step), valueInAmendment(step, c.Term))
		}
	}
	return f.valueChange(c.Term, c.From, c.To, f.planName(f.view.ID), f.valueInPlan(f.view.ID, c.Term))
}

// breaksLink reports whether a trial changes values, and its text then breaks a link between terms.
// The vote ignores links, but nobody would put such a text to it. A link that the draft breaks
// anyway counts only if a text can pass that keeps it.
func (x *changeSearch) breaksLink(t *trial) bool {
	return slices.ContainsFunc(feasible.BrokenLinks(x.scenario, t.view.Terms), func(r model.Requirement) bool {
		link, avoidable := feasible.Limit{Tests: r.If, Then: r.Then}, x.prospect != nil && x.prospect.CanPass
		return slices.ContainsFunc(t.changes, func(c *Change) bool { return c.Kind == KindValue && (avoidable || link.IsAbout(c.Terms[0])) })
	})
}
