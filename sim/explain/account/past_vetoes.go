package account

import (
	"fmt"
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/meaning"
)

// This file remembers the vetoes that their capitals have not taken back, although the rules may have ended them.

// PastVeto is an earlier veto, compared with a later text.
type PastVeto struct {
	Capital, Plan string
	Version       int
	Unchanged     []string // the vetoed terms that have the same value in both texts
	IsWhole       bool     // the veto cites none of its text's terms, and the texts are the same; Unchanged has all terms
	IsObjection   bool     // the move was an objection to another plan
}

// EvadedVetoes returns the vetoes against values that an open plan has, of the capitals that have no standing veto, and
// that can veto the plan or have done so in an earlier stage.
func (b *Book) EvadedVetoes(plan string) (all []PastVeto) {
	v := b.votes[plan]
	if v == nil || v.decided {
		return nil
	}
	for _, capital := range b.history.vetoers {
		if v.vetoes[capital] != nil || b.IsExpelled(capital) {
			continue
		}
		past := b.history.recall(seat{plan, capital}, v.text)
		if past == nil || past.Unchanged == nil {
			continue
		}
		mayVeto, _ := b.VetoPower(plan, capital)
		if mayVeto || past.Plan == plan {
			all = append(all, *past)
		}
	}
	return all
}

// OverriddenVetoes returns the vetoes against values of an adopted text, whose capitals have not consented to it.
// That happens if an amendment leaves a plan in a later stage, or if the veto is on another plan. It leaves out
// those in [Plan.PassedOver].
func (b *Book) OverriddenVetoes(p *Plan) (all []PastVeto) {
	v := b.votes[p.View.ID]
	if p.View.Outcome != terms.Adopted || !v.isAt(p.View) {
		return nil
	}
	for _, past := range v.overridden {
		answer := p.Answer(past.Capital)
		isTold := slices.ContainsFunc(p.PassedOver, func(x PassedOver) bool { return x.Answer.Capital == past.Capital && x.Vetoed != nil })
		if !isTold && (answer == nil || answer.Is != Consented) {
			all = append(all, past)
		}
	}
	return all
}

// vetoesAgainst returns the vetoes against values of a plan: those on its earlier versions, and those that stand on other plans.
func (b *Book) vetoesAgainst(v *terms.PlanView) (all []PastVeto) {
	for _, capital := range b.history.vetoers {
		past := b.history.recall(seat{v.ID, capital}, v.Terms)
		switch {
		case past == nil || past.Unchanged == nil:
		case past.Plan == v.ID && past.Version != v.Version, past.Plan != v.ID && b.votes[past.Plan].vetoes[capital] != nil:
			all = append(all, *past)
		}
	}
	return all
}

// pastNo returns the veto that matters most for a text of a plan or, failing that, an objection to the same
// values in another plan. It can return nil.
func (b *Book) pastNo(own seat, text []terms.Setting) *PastVeto {
	if past := b.history.recall(own, text); past != nil {
		return past
	}
	past := b.objections.recall(own, text)
	if past == nil || past.Plan == own.plan {
		return nil
	}
	past.IsObjection = true
	return past
}

// JustUncited returns the terms that a veto had cited until the last entry replaced that veto.
func (b *Book) JustUncited() []string { return b.uncited }

func (b *Book) takeVeto(v *vote, e *terms.Entry) {
	if old := v.vetoes[e.Move.Capital]; old != nil {
		isCited := func(term string) bool { return slices.Contains(e.Move.Citing, term) }
		b.uncited = slices.DeleteFunc(slices.Clone(old.Move.Citing), isCited)
	}
	v.vetoes[e.Move.Capital], v.cast[castVeto{e.Move.Capital, v.version}] = e, e
}

// castVeto names the last veto that a capital has cast against a version.
type castVeto struct {
	capital string
	version int
}

// vetoHistory indexes vetoes by plan, by text and by cited value, so that a look-up does not grow with the number of plans.
// It compares no values before the first look-up, which most records never need.
type vetoHistory struct {
	vetoers []string
	pending []*stance
	byPlan  map[seat][]*stance
	byText  map[vetoedText][]*stance
	keys    meaning.Keys
}

// vetoedText is one cited value or, if term is "", a whole text.
type vetoedText struct{ capital, term, values string }

// stance is a veto of a text, or a move by which a capital lets a text pass.
type stance struct {
	move    *terms.Move
	version int
	text    []terms.Setting
	values  textValues

	isVeto      bool
	isSettled   bool // the capital has since let another version pass
	isTakenBack bool // the capital has since let all the vetoed values pass
}

// textValues has the key of each value of a text, by term.
type textValues map[string]string

// parts returns all that a capital can have vetoed in a text: first the whole, and then each value.
func (t textValues) parts(capital string) []vetoedText {
	if len(t) == 0 {
		return nil
	}
	all := []vetoedText{{capital, "", fmt.Sprintf("%q", t)}}
	for _, term := range slices.Sorted(maps.Keys(t)) {
		all = append(all, vetoedText{capital, term, t[term]})
	}
	return all
}

// note takes a move that the rules have accepted in an open vote, after its events. The verb no counts as a veto.
func (h *vetoHistory) note(e *terms.Entry, v *vote, no terms.Verb) {
	m := &e.Move
	isVeto, hasVetoed := m.Verb == no, slices.Contains(h.vetoers, m.Capital)
	isPlainConsent := consents(e) && m.If == nil && !m.NoConsent
	letsPass := isPlainConsent || m.Verb == terms.VerbLift || m.Verb == terms.VerbAbstain
	relents := hasVetoed && letsPass && v.vetoes[m.Capital] == nil
	if isVeto && !hasVetoed {
		h.vetoers = append(h.vetoers, m.Capital)
	}
	if isVeto || relents {
		h.pending = append(h.pending, &stance{move: m, version: v.version, text: v.text, isVeto: isVeto})
	}
}

func (h *vetoHistory) indexPending() {
	if h.keys == nil {
		h.byPlan, h.byText, h.keys = map[seat][]*stance{}, map[vetoedText][]*stance{}, meaning.Keys{}
	}
	for _, x := range h.pending {
		x.values = h.valuesOf(x.text)
		own := seat{x.move.Plan, x.move.Capital}
		for _, part := range x.values.parts(own.capital) {
			if !x.isVeto {
				delete(h.byText, part)
			} else if part.term == "" || slices.Contains(x.move.Citing, part.term) {
				h.byText[part] = append(h.byText[part], x)
			}
		}
		if x.isVeto {
			h.byPlan[own] = append(h.byPlan[own], x)
			continue
		}
		for _, old := range h.byPlan[own] {
			old.isSettled, old.isTakenBack = true, old.appliesTo(x.values)
		}
		h.byPlan[own] = slices.DeleteFunc(h.byPlan[own], func(old *stance) bool { return old.isTakenBack })
	}
	h.pending = nil
}

func (h *vetoHistory) valuesOf(text []terms.Setting) textValues {
	values := make(textValues, len(text))
	for _, s := range text {
		values[s.Term] = h.keys.Of(s.Value)
	}
	return values
}

// recall returns the veto of a capital that matters most for a text of a plan, or nil. In order of preference, that is
// a veto of this plan against a value that it still has, a veto of another plan with the same terms or the same cited
// value, and the last veto of this plan.
func (h *vetoHistory) recall(own seat, text []terms.Setting) (last *PastVeto) {
	if !slices.Contains(h.vetoers, own.capital) {
		return nil
	}
	h.indexPending()
	values := h.valuesOf(text)
	for _, x := range slices.Backward(h.byPlan[own]) {
		if x.isSettled && !x.appliesTo(values) {
			continue
		}
		past := x.comparedWith(values)
		if past.Unchanged != nil {
			return past
		}
		if last == nil {
			last = past
		}
	}
	for _, part := range values.parts(own.capital) {
		if x := h.lastAgainst(part); x != nil {
			return x.comparedWith(values)
		}
	}
	return last
}

// lastAgainst returns the last veto of a text, or nil. It discards the vetoes that it has to skip.
func (h *vetoHistory) lastAgainst(text vetoedText) *stance {
	for i, x := range slices.Backward(h.byText[text]) {
		if !x.isTakenBack {
			return x
		}
		h.byText[text] = h.byText[text][:i]
	}
	return nil
}

// appliesTo reports whether a text has everything that a veto was cast against.
func (x *stance) appliesTo(values textValues) bool {
	if len(x.move.Citing) == 0 {
		return maps.Equal(x.values, values)
	}
	return !slices.ContainsFunc(x.move.Citing, func(term string) bool { return x.values[term] != values[term] })
}

func (x *stance) comparedWith(values textValues) *PastVeto {
	isCited := func(s terms.Setting) bool { return slices.Contains(x.move.Citing, s.Term) }
	past := &PastVeto{Capital: x.move.Capital, Plan: x.move.Plan, Version: x.version}
	past.IsWhole = len(x.text) > 0 && !slices.ContainsFunc(x.text, isCited) && maps.Equal(x.values, values)
	for _, s := range x.text {
		if past.IsWhole || isCited(s) && x.values[s.Term] == values[s.Term] {
			past.Unchanged = append(past.Unchanged, s.Term)
		}
	}
	return past
}
