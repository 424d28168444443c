package why

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	prose "github.com/parley-sim/parley/sim/text"
)

// addAgreements adds changes that can matter after the adoption of a plan. They are about the
// plan's requirements, pledges, steps, duration and violations.
func (f *changeFinder) addAgreements() {
	if f.goal.moreConsent {
		for _, term := range f.pledges {
			f.addPledges(term)
		}
	}
	for _, id := range f.plans {
		p := f.scenario.Plan(id)
		for i, c := range p.Draft.Requires {
			path := itemPath(i, len(p.Draft.Requires), "plans", id, "requires")
			f.addChange(KindRequirement, f.planName(id)+" had not required that "+f.words.Condition(c), removeKey(path...))
		}
		a := planOf(f.base, id).Agreement
		if a == nil || !f.goal.moreConsent {
			continue
		}
		f.addDoneSteps(p, a)
		if a.Since != 0 && a.Status != terms.InForce && !isReplaced(planOf(f.base, id)) {
			f.addExtension(p, a)
			f.addDurations(p)
			f.addViolations(p)
		}
	}
}

// addPledges adds changes in which one capital pledges a term on the first day. There is one for
// each capital that has not pledged the term, or whose pledge does not count. Observers are left
// out. If the term is a quantity, the pledge is for the greatest value that the term can have.
func (f *changeFinder) addPledges(term string) {
	pledge, amount := terms.Move{Verb: terms.VerbPledge, Term: term}, ""
	if t := f.scenario.Charter.Term(term); t.Kind == terms.KindQuantity {
		pledge.Value, amount = new(terms.Quantity(t.Max)), " ("+f.words.Value(term, terms.Quantity(t.Max))+")"
	}
	for _, c := range f.scenario.Charter.Capitals {
		counts := func(p terms.PledgeView) bool { return p.Term == term && p.Capital == c.ID && p.Counts }
		if c.Role != terms.Observer && !slices.ContainsFunc(f.base.Pledges, counts) {
			anew := f.anew(c.ID, pledge, f.scenario.Start, always)
			f.addChangeBy(KindPledge, []string{c.ID}, "had pledged "+f.words.termName(term)+amount+anew+" on day 1", f.newStep(c.ID, f.scenario.Start, pledge)).Terms = []string{term}
		}
	}
}

// addExtension adds changes that could have extended an expired agreement. In one change, all
// voters agree to an extension, except those that objected: see withFewerExtenders. For each capital
// that objected, there is one more change: only this capital changes its answer.
func (f *changeFinder) addExtension(p *model.Plan, a *terms.Agreement) {
	dated := slices.DeleteFunc(p.Draft.Lifetimes(), func(l terms.Lifetime) bool { return l.While != nil })
	if a.Status != terms.Expired || len(dated) == 0 {
		return
	}
	duration := terms.Week // left out if the plan, or an open proposal to extend it, says for how long
	if slices.ContainsFunc(dated, func(l terms.Lifetime) bool { return l.For.At == 0 }) || a.Extension != nil && a.Extension.For != (terms.Moment{}) {
		duration = 0
	}
	agreed := func(id string) fileEdit {
		return f.newStep(id, max(a.Since, a.Until.Add(-terms.Hour)), terms.Move{Verb: terms.VerbExtend, Plan: p.ID, For: duration})
	}
	agreedToExtend := "had agreed to extend " + f.planName(p.ID)
	if a.Extensions > 0 {
		agreedToExtend += " again"
	}
	var silent []string
	if x := a.Extension; x != nil {
		silent = slices.Concat(x.Tally.Absent, x.Tally.Abstain)
		for _, id := range x.Tally.Object {
			f.addChangeBy(KindPosition, []string{id}, agreedToExtend+" instead of objecting", agreed(id)).overrules = "objection to an extension"
		}
	} else {
		silent = f.extenders(p)
	}
	for _, x := range a.Out { // the capitals that the agreement no longer binds
		silent = without(silent, x.Capital)
	}
	var edits []fileEdit
	inTime := ""
	for _, id := range silent {
		edits = append(edits, agreed(id))
		if made, _ := f.uncounted(id, terms.Move{Verb: terms.VerbExtend, Plan: p.ID}, always); made != nil {
			inTime = " shortly before it expired"
		}
	}
	if len(edits) > 0 {
		f.addChangeBy(KindPosition, silent, agreedToExtend+inTime, edits...)
	}
}

// addDurations adds changes of how long an agreement lasts, such as one more week.
func (f *changeFinder) addDurations(p *model.Plan) {
	all := p.Draft.Lifetimes()
	for i, l := range all {
		if now := feasible.ValueIn(p.Draft.Terms, l.Term); now != nil && !slices.Contains(f.votePlans, p.ID) { // for the plans in votePlans, addTexts has added these values
			f.addValues(f.scenario.Charter.Term(l.Term), now, nil, f.planName(p.ID), f.valueInPlan(p.ID, l.Term), !f.mayInherit(p.ID, l.Term))
		} else if n := l.For.After.Months(); n > 0 {
			f.addChange(KindRequirement, f.planName(p.ID)+" had been set to last a month longer",
				setKey(terms.Months(n+1).String(), itemPath(i, len(all), "plans", p.ID, "lasts")...))
		} else if l.For != (terms.Moment{}) {
			f.addChange(KindRequirement, f.planName(p.ID)+" had been set to last a week longer",
				setKey(momentYAML(later(l.For, terms.Week), f.scenario.Charter.Zone), itemPath(i, len(all), "plans", p.ID, "lasts")...))
		}
	}
	if len(all) > 0 {
		f.addChange(KindRequirement, f.planName(p.ID)+" had been agreed with no end date", removeKey("plans", p.ID, "lasts")).extent = 1
	}
}

// addViolations adds changes of three kinds: a confirmed violation does not happen or an accusation is
// not made, violations do not end the agreement, or violations do not exclude a capital.
func (f *changeFinder) addViolations(p *model.Plan) {
	for i := range f.scenario.Script {
		m := f.scenario.Script[i].Move
		if m == nil || m.Verb != terms.VerbReport || m.Plan != p.ID {
			continue
		}
		var edits []fileEdit // they remove all reports of the incident, and the answers to them
		var accusers []string
		repeated := false // true: an earlier report of the incident has added the change
		for j := range f.scenario.Script {
			o := f.scenario.Script[j].Move
			if j == i || m.Incident != "" && o != nil && o.Incident == m.Incident && (o.Plan == m.Plan || o.Plan == "") && (o.Against == m.Against || o.Against == "") {
				edits = append(edits, removeKey("script", strconv.Itoa(j)))
				if o.Verb == terms.VerbReport {
					accusers, repeated = union(accusers, f.scenario.Script[j].By...), repeated || j < i
				}
			}
		}
		text := ""
		if m.Incident != "" {
			text = ": " + prose.Quoted(m.Incident)
		}
		switch {
		case repeated:
		case p.Draft.VerifiedBy != nil && f.isConfirmed(m):
			f.addChangeBy(KindMove, []string{m.Against}, "had not violated "+f.planName(p.ID)+f.dayOfStep(i)+text, edits...)
		default: // only a party says that it happened
			f.addChangeBy(KindMove, accusers, "had not accused "+f.words.Name(m.Against)+f.dayOfStep(i)+text, edits...)
		}
	}
	if p.Draft.CollapsesAfter > 0 {
		f.addChange(KindRequirement, f.planName(p.ID)+" had allowed any number of violations", removeKey("plans", p.ID, "collapses_after"))
	}
	if p.Draft.ExcludesAfter > 0 {
		f.addChange(KindRequirement, f.planName(p.ID)+" had not excluded violators", removeKey("plans", p.ID, "excludes_after"))
	}
}

// isConfirmed reports whether the verifiers of an agreement have confirmed what a move reports.
func (f *changeFinder) isConfirmed(m *terms.Move) bool {
	return slices.ContainsFunc(planOf(f.base, m.Plan).Agreement.Reports, func(r terms.Report) bool {
		return r.Is == terms.ReportFound && r.Against == m.Against && r.Text == m.Incident
	})
}
