package page

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/wording"
)

// commonNeeds returns the voting rule of some plans, or nil if their rules differ.
func commonNeeds(plans []model.Plan, w wording.Words) (needs []string) {
	for i := range plans {
		own := w.Needs(plans[i].Draft.Procedure, plans[i].Draft.Terms)
		if i > 0 && !slices.Equal(own, needs) {
			return nil
		}
		needs = own
	}
	return needs
}

// ruleOf returns the voting rule of a plan, and the number of its latest stage.
// A decided plan keeps its rule, even if a capital is admitted later.
func (p *politics) ruleOf(v *terms.PlanView) (needs []string, stage int) {
	procedure := p.conference.State.Charter().ProcedureOf(v)
	if v.Version == 0 || procedure == nil {
		return nil, 0
	}
	if v.Outcome == terms.Open || p.needs[v.ID] == nil {
		p.needs[v.ID] = p.words.NeedsOf(v)
	}
	return p.needs[v.ID], stageNumber(procedure, v.Stage)
}

// votersAfter lists the capitals that vote on a plan after the stage with the given number.
func (p *politics) votersAfter(stage int, v *terms.PlanView) (ids []string) {
	procedure := p.conference.State.Charter().ProcedureOf(v)
	if stage == 0 || procedure == nil {
		return nil
	}
	for _, later := range procedure.Stages[stage:] {
		if ballot := p.book().Ballot(v, later.Name); ballot != nil {
			for _, voter := range ballot.Voters() {
				ids = append(ids, voter.ID)
			}
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// nameStage begins the headline with the stage whose answers it counts, if the vote has several.
// The headline of an adopted plan is about all stages.
func (f *filmPlan) nameStage() {
	isOfOneStage := f.Outcome != terms.Adopted && f.Outcome != terms.Withdrawn && f.ByFault == ""
	if isOfOneStage && len(f.Needs) > 1 && f.Stage > 0 && f.Why != "" {
		f.Why = fmt.Sprintf("Stage %d of %d: %s", f.Stage, len(f.Needs), f.Why)
	}
}

func stageNumber(procedure *terms.Procedure, name string) int {
	return 1 + slices.IndexFunc(procedure.Stages, func(s terms.Stage) bool { return s.Name == name })
}

// vetoesOf says who has vetoed a plan: those whose vetoes have ended, and those whose vetoes stand.
// It leaves out the ended vetoes that the sentences about a missing veto holder recall.
func (p *politics) vetoesOf(told *account.Plan) (ended, standing string) {
	v := told.View
	var past, present []string
	recalled := terse.Each(p.book().OverriddenVetoes(told), wording.VetoerOf)
	for _, c := range p.stakes.vetoers(v.ID) {
		id := p.conference.State.Charter().Capitals[c].ID
		isRecalled := func(x account.PassedOver) bool { return x.Answer.Capital == id && x.Vetoed != nil }
		switch {
		case slices.Contains(recalled, id), slices.ContainsFunc(told.PassedOver, isRecalled):
		case slices.ContainsFunc(v.Vetoes, func(veto terms.VetoView) bool { return veto.Capital == id }):
			present = append(present, id)
		default:
			past = append(past, id)
		}
	}
	if len(past) == 1 {
		ended = p.words.Whose(past[0]) + " earlier veto no longer stands."
	} else if past != nil {
		ended = "Earlier vetoes by " + p.words.Amid(past) + " no longer stand."
	}
	if present != nil {
		standing = p.words.Do(present, "vetoed", "vetoed") + "."
	}
	return wording.Clean(ended), wording.Clean(standing)
}
