package why

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	prose "github.com/parley-sim/parley/sim/text"
)

// maxPeriods is how many missed periods one change makes up for. Each needs a line in the file.
const maxPeriods = 60

// addDoneSteps adds changes with which a step of an agreement is done in time, or gets more time. It
// looks at steps that were late or missed, and at steps that are not done although the plan depends
// on them. In a duty of several, there is a change for each capital, and one for all together.
func (f *changeFinder) addDoneSteps(p *model.Plan, a *terms.Agreement) {
	var who []string // who has failed to do the present step, and the edits for all of them
	var together []fileEdit
	for i := range a.Steps {
		x := &a.Steps[i]
		if edits, text := f.doInTime(p, a, x); len(edits) > 0 {
			f.addChangeBy(KindMove, []string{x.By}, text, edits...)
			who, together = append(who, x.By), append(together, edits...)
		}
		if i+1 < len(a.Steps) && a.Steps[i+1].ID == x.ID {
			continue
		}
		if len(who) > 1 {
			f.addChangeBy(KindMove, who, "had fulfilled "+f.words.Step(x.ID)+" in time", together...)
		}
		f.addMoreTime(p, a, x)
		who, together = nil, nil
	}
}

// doInTime returns the edits with which a capital does its part of a step, and their description.
// There are none if this part cannot matter.
func (f *changeFinder) doInTime(p *model.Plan, a *terms.Agreement, x *terms.StepView) (edits []fileEdit, text string) {
	var times []terms.Instant // the deadlines that it has missed
	for _, v := range a.Violations {
		if v.Step == x.ID && v.By == x.By {
			times = append(times, v.At)
		}
	}
	needed := slices.Contains(f.steps, x.ID) && x.Is != terms.StepDone && !x.Exempt
	text = "had fulfilled " + f.words.Step(x.ID)
	switch {
	case len(times) == 0 && !needed:
		return nil, ""
	case len(times) > 1 && x.Every != 0:
		times = times[:min(len(times), maxPeriods)]
		text += " in " + prose.Count(len(times), "more period")
	default:
		at := cmp.Or(x.Due, planOf(f.base, p.ID).DecidedAt)
		if len(times) > 0 && (x.Every != 0 || times[0] < at) { // an earlier period, or a deadline that was moved later
			at = times[0]
		}
		times, text = []terms.Instant{at}, text+" in time"+f.dayText(at)
	}
	for _, at := range times {
		edits = append(edits, f.newStep(x.By, at, terms.Move{Verb: terms.VerbDo, Plan: p.ID, Step: x.ID}))
		for _, id := range x.Facts.Verifiers {
			if needed {
				edits = append(edits, f.newStep(id, at, terms.Move{Verb: terms.VerbConfirm, Plan: p.ID, Step: x.ID}))
			}
		}
	}
	return edits, text
}

// addMoreTime adds a change in which all who decide on it move the deadline of a late step by a week,
// at the last moment.
func (f *changeFinder) addMoreTime(p *model.Plan, a *terms.Agreement, x *terms.StepView) {
	i := slices.IndexFunc(a.Violations, func(v terms.Violation) bool { return v.Step == x.ID })
	if i < 0 || x.Every != 0 || !f.scenario.Charter.Rules().HasCalendar() {
		return
	}
	var edits []fileEdit
	who, at := f.extenders(p), a.Violations[i].At
	for _, out := range a.Out {
		if out.At < at {
			who = without(who, out.Capital)
		}
	}
	for _, id := range who {
		edits = append(edits, f.newStep(id, at, terms.Move{Verb: terms.VerbExtend, Plan: p.ID, Step: x.ID, For: terms.Week}))
	}
	if len(edits) > 0 {
		f.addChangeBy(KindPosition, who, "had extended the deadline for "+f.words.Step(x.ID)+" by a week"+f.dayText(at), edits...)
	}
}

// extenders lists the capitals that decide on extensions of a plan's agreement.
func (f *changeFinder) extenders(p *model.Plan) (who []string) {
	if p.Draft.ExtendedBy != nil {
		return p.Draft.ExtendedBy.Members
	}
	for _, r := range f.roundsOf(p.ID) {
		who = union(who, r.voters()...)
	}
	return who
}
