package check

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// motion is an admission or an expulsion that not enough capitals support yet.
type motion struct {
	subject    string
	entry      *terms.Capital // nil for an expulsion
	seating    *terms.Seating // nil unless all supporters have asked for the same
	supporters []string
}

func (w *world) isMember(capital string) bool {
	return w.charter.Capital(capital) != nil && !w.expelled[capital]
}

// support carries out a move with the verb "admit" or "expel". It takes effect once enough of the others have made it.
func (w *world) support(m *terms.Move) (accepted bool) {
	asked := motion{subject: m.Against, seating: m.Seating}
	if m.Verb == terms.VerbAdmit {
		asked.subject, asked.entry = m.Admit.ID, m.Admit
	}
	onlyVoters := w.changesOnlyVoters(&asked)
	changesMembers := w.isMember(asked.subject) == (m.Verb == terms.VerbExpel) && asked.subject != m.Capital
	voters := w.capitalsThat(func(c string) bool {
		return c != asked.subject && !w.expelled[c] && w.charter.Capital(c).Role != terms.Observer
	})
	v := vote{world: w, rule: cmp.Or(w.charter.Membership, &terms.Rule{Kind: terms.RuleUnanimous}),
		members: voters, asked: voters, awaited: voters, open: true}
	if !onlyVoters && !changesMembers || !v.canBeWon() || !w.hasSeats(m.Seating) {
		return false
	}
	o := w.motionLike(&asked, onlyVoters)
	o.supporters = append(o.supporters, m.Capital)
	if !isSameSeating(o.seating, m.Seating) {
		o.seating = nil
	}
	if v.position = positionsOf(o.supporters, nil); v.wins() {
		w.carry(o, onlyVoters)
	}
	return true
}

// motionLike returns the open motion that a capital supports by asking for something. It opens one if there is none.
func (w *world) motionLike(asked *motion, onlyVoters bool) *motion {
	for _, o := range w.motions {
		isSameChange := o.subject == asked.subject && reflect.DeepEqual(o.entry, asked.entry)
		if isSameChange && (!onlyVoters || isSameSeating(o.seating, asked.seating)) {
			return o
		}
	}
	w.motions = append(w.motions, asked)
	return asked
}

// carry carries out a motion, and closes all motions about its subject.
func (w *world) carry(o *motion, onlyVoters bool) {
	w.motions = slices.DeleteFunc(w.motions, func(other *motion) bool { return other.subject == o.subject })
	switch {
	case onlyVoters:
	case o.entry == nil:
		w.expel(o.subject)
	default:
		w.admit(o.entry)
	}
	if o.seating != nil {
		w.changeVoters(o)
	}
	for _, p := range w.plans {
		p.unchanged = false
	}
}

// admit adds a new capital, or takes an expelled one back.
func (w *world) admit(entry *terms.Capital) {
	delete(w.expelled, entry.ID)
	if w.charter.Capital(entry.ID) == nil {
		next := *w.charter
		next.Capitals = append(slices.Clone(next.Capitals), *entry)
		w.charter = &next
	}
}

// expel removes a capital, with its pledges and its support for motions.
func (w *world) expel(capital string) {
	w.expelled[capital] = true
	w.pledges = slices.DeleteFunc(w.pledges, func(g terms.Move) bool { return g.Capital == capital })
	for _, o := range w.motions {
		o.supporters = allBut(o.supporters, capital)
	}
	for _, p := range w.plans {
		p.forgetRequest(capital)
		switch {
		case p.Outcome != terms.Open:
		case !w.holdsVetoes():
			delete(p.vetoes, capital)
			delete(p.said, capital)
		case p.said[capital].Position != terms.Object:
			delete(p.said, capital)
			if p.awaited = allBut(p.awaited, capital); !w.left[capital] {
				p.awaited = append(p.awaited, capital)
			}
		}
	}
}

// hasCapitals reports whether each of some capitals is a founder, or was admitted at some time.
func (w *world) hasCapitals(ids []string) bool {
	return !slices.ContainsFunc(ids, func(id string) bool { return w.charter.Capital(id) == nil })
}

// capitalsIn returns the capitals that a move names in its values, obligations and bodies.
func capitalsIn(m *terms.Move) (ids []string) {
	var text []terms.Setting
	var bodies []*terms.Body
	switch {
	case m.Verb == terms.VerbAmend:
		text = m.Set
	case m.Verb == terms.VerbPledge && m.Value != nil:
		return m.Value.Set
	case m.Verb == terms.VerbPropose:
		text, bodies = m.Draft.Terms, []*terms.Body{m.Draft.VerifiedBy, m.Draft.ExtendedBy}
		for _, s := range m.Draft.Steps {
			ids, bodies = append(ids, s.By), append(bodies, s.VerifiedBy)
		}
	}
	for _, s := range text {
		ids = append(ids, s.Value.Set...)
	}
	for _, b := range bodies {
		if b != nil {
			ids = append(ids, b.Members...)
		}
	}
	return ids
}

// allBut returns a copy of a list without one capital.
func allBut(list []string, capital string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(c string) bool { return c == capital })
}
