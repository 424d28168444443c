package account

import (
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/veto"
)

// This file follows which noes have stopped a plan, and which answers have ceased to count.

// EndedAnswer is an answer that its party's departure or expulsion has ended, or a blocking objection that an
// amendment has ended. The record has no event for these.
type EndedAnswer struct {
	Plan, Capital string
	Verb          terms.Verb // consent, object or abstain; after an expulsion, also veto
	Version       int        // that it answered
	By            terms.Verb // leave, expel or amend
}

// JustEnded returns the answers that the last entry has ended.
func (b *Book) JustEnded() []EndedAnswer { return b.justEnded }

// StandingVetoes returns the open plans against which a veto of a capital stands.
func (b *Book) StandingVetoes(capital string) []string {
	return slices.DeleteFunc(b.openPlans(), func(plan string) bool { return b.votes[plan].vetoes[capital] == nil })
}

// VetoedBy is [Plan.VetoedBy] for the vote that an event of the record has decided.
func (b *Book) VetoedBy(decided *terms.Event) []string {
	if s := b.closedBy(decided); s != nil {
		return s.vetoedBy
	}
	return nil
}

func (b *Book) vetoersAt(closing *terms.Event) []string {
	view := b.Outline(closing.Plan)
	view.Outcome, view.Tally, view.Because = terms.Outcome(closing.Detail), *closing.Tally, closing.Reasons
	return veto.By(b.Ballot, view)
}

func (b *Book) openPlans() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(b.votes)), b.IsDecided)
}

func (b *Book) endByDeparture(capital string, by terms.Verb) {
	for _, plan := range b.openPlans() {
		v := b.votes[plan]
		if by == terms.VerbExpel && slices.Contains(b.cleared, seat{plan, capital}) {
			v.ended[capital] = &EndedAnswer{plan, capital, terms.VerbVeto, v.version, by} // an event has told of it
			continue
		}
		answer := v.present().moves[capital]
		if answer == nil || v.vetoes[capital] != nil || !slices.Contains(v.present().asked, capital) {
			continue
		}
		if by == terms.VerbExpel && b.keepsAfter(Expelled, answer) {
			continue
		}
		verb := answer.Move.Verb
		if consents(answer) {
			verb = terms.VerbConsent
		}
		b.endAnswer(EndedAnswer{plan, capital, verb, v.version, by})
	}
}

// keepsAfter reports whether an answer, which can be nil, outlasts the departure of its capital.
func (b *Book) keepsAfter(how Absence, answer *terms.Entry) bool {
	return how == Expelled && b.charter.Rules().HoldsVetoes() && answer != nil && answer.Move.Verb == terms.VerbObject
}

func (b *Book) endByAmendment(m *terms.Move) {
	v := b.votes[m.Plan]
	var objectors []string
	for capital, answer := range v.present().moves {
		if answer.Move.Verb == terms.VerbObject && v.vetoes[capital] == nil && capital != m.Capital {
			objectors = append(objectors, capital)
		}
	}
	for _, capital := range veto.Holders(b.Ballot, b.Outline(m.Plan), objectors) {
		b.endAnswer(EndedAnswer{m.Plan, capital, terms.VerbObject, v.version, terms.VerbAmend})
	}
}

func (b *Book) endAnswer(x EndedAnswer) {
	b.justEnded = append(b.justEnded, x)
	b.votes[x.Plan].ended[x.Capital] = &x
}

func (b *Book) notePowerless(refused *terms.Entry) {
	if v := b.votes[refused.Move.Plan]; v != nil && veto.IsPowerless(&refused.Move, &refused.Result) {
		v.powerless[refused.Move.Capital] = true
	}
}

// forgetUncounted drops what a capital had said before its new answer.
func (v *vote) forgetUncounted(capital string) {
	delete(v.noes, capital)
	delete(v.ended, capital)
	delete(v.powerless, capital)
}
