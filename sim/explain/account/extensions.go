package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/veto"
)

// Extension is a vote that has extended an agreement.
type Extension struct {
	Until   terms.Instant // the new end
	AskedBy []string
	Silent  []string // their silence counted as consent
	Without []string // they had a veto on the plan, and did not ask

	event *terms.Event
}

// takeAfterAdoption notes a move on an adopted plan.
func (v *vote) takeAfterAdoption(m *terms.Move) {
	switch {
	case m.Verb == terms.VerbExtend && m.Step == "":
		v.asking[m.Capital] = true
	case m.IsAnswer():
		if m.Verb != terms.VerbConsent { // a consent only joins the agreement
			delete(v.asking, m.Capital)
		}
	}
}

// takeExtension notes who has asked for an extension. The event lists silent capitals too, if their silence counts.
func (v *vote) takeExtension(e *terms.Event) {
	x := Extension{Until: e.Until, event: e}
	for _, capital := range e.Capitals {
		if v.asking[capital] {
			x.AskedBy = append(x.AskedBy, capital)
		} else {
			x.Silent = append(x.Silent, capital)
		}
	}
	v.extensions = append(v.extensions, x)
	clear(v.asking)
}

// extensionsOf returns the extensions of an adopted plan, as far as both its view and the book have them.
func (b *Book) extensionsOf(v *terms.PlanView) []Extension {
	all := b.votes[v.ID].extensions
	if v.Agreement == nil || all == nil {
		return nil
	}
	all = slices.Clone(all[:min(len(all), v.Agreement.Extensions)])
	holders := b.holdersOf(v)
	for i, x := range all {
		hasAsked := func(capital string) bool { return slices.Contains(x.AskedBy, capital) }
		all[i].Without = slices.DeleteFunc(slices.Clone(holders), hasAsked)
	}
	return all
}

// holdersOf returns the capitals that could veto a plan in any stage, in the order of the charter.
func (b *Book) holdersOf(v *terms.PlanView) []string {
	procedure := b.charter.ProcedureOf(v)
	if procedure == nil {
		return nil
	}
	var capitals, holders []string
	for i := range b.charter.Capitals {
		capitals = append(capitals, b.charter.Capitals[i].ID)
	}
	inStage := *v
	for _, s := range procedure.Stages {
		inStage.Stage = s.Name
		holders = append(holders, veto.Holders(b.Ballot, &inStage, capitals)...)
	}
	return slices.DeleteFunc(capitals, func(id string) bool { return !slices.Contains(holders, id) })
}

// Extensions returns the extensions of the agreement of a plan, in order.
func Extensions(p *Plan) []Extension { return p.extensions }

// ExtendedWithout returns the veto holders that did not ask for one of the extensions of a plan.
func ExtendedWithout(p *Plan) (holders []string) {
	for _, x := range p.extensions {
		for _, capital := range x.Without {
			if !slices.Contains(holders, capital) {
				holders = append(holders, capital)
			}
		}
	}
	return holders
}
