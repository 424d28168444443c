package account

import (
	"maps"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/veto"
)

// This file says who decides on a plan. An admission can change weights, and only the rules know which of them count.

// rules replays the record on demand. Most records have no admission and no request, and are never replayed.
type rules struct {
	state    *terms.State   // nil if the book has not taken the founding
	pending  []*terms.Entry // taken by the book, and not yet by the state
	isNeeded bool           // the book's charter may have other capitals or weights than a plan

	hasRequests bool // some move can have opened one
}

// keepForRules notes an entry that the book has taken.
func (b *Book) keepForRules(e *terms.Entry) {
	r, m := &b.rules, &e.Move
	if m.Verb == terms.VerbCharter && m.Charter != nil && r.state == nil && !e.Result.Refused {
		isChecked := func(*terms.Submission, []byte) bool { return true } // by the nodes
		r.state = terms.New(terms.Options{NoHashes: true, NoReasonTexts: true, Verify: isChecked})
		r.isNeeded = !reflect.DeepEqual(m.Charter.Capitals, b.charter.Capitals)
	}
	if r.state != nil {
		r.pending = append(r.pending, e)
		r.hasRequests = r.hasRequests || m.Verb == terms.VerbExtend || m.Subject() != ""
	}
}

// present returns the state after the entries so far.
func (r *rules) present() *terms.State {
	for ; len(r.pending) > 0; r.pending = r.pending[1:] {
		r.state.Follow(r.pending[0])
	}
	return r.state
}

// Requests and MemberRequests are like those of [terms.State].
func (b *Book) Requests() []terms.Request       { return b.withRequests().Requests() }
func (b *Book) MemberRequests() []terms.Request { return b.withRequests().MemberRequests() }

var noRequests = terms.New(terms.Options{})

// withRequests returns the present state, or an empty one if the record has no request.
func (b *Book) withRequests() *terms.State {
	if !b.rules.hasRequests {
		return noRequests
	}
	return b.rules.present()
}

func isAdmission(e terms.Event) bool { return e.Kind == terms.EventAdmitted }

// admit notes an admission. A record that is followed can have capitals that the book's charter lacks.
func (b *Book) admit(x *terms.Capital) {
	b.rules.isNeeded = true
	if b.charter.Capital(x.ID) == nil {
		b.charter = new(*b.charter)
		b.charter.Capitals = append(slices.Clip(b.charter.Capitals), *x)
	}
}

// Ballot returns the rule, the voters and the weights by which a stage decides on a plan, or nil if there is no
// such stage. A view without an ID stands for a plan that is proposed now.
func (b *Book) Ballot(v *terms.PlanView, stage string) *terms.Ballot {
	if r := &b.rules; r.isNeeded && r.state != nil {
		if ballot := r.present().BallotOf(v, stage); ballot != nil {
			return ballot
		}
	}
	return veto.BallotIn(b.charter)(v, stage) // no weight has changed, or the book lacks the proposal
}

// Expelled returns the capitals that are expelled now.
func (b *Book) Expelled() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(b.away)), func(id string) bool { return !b.IsExpelled(id) })
}

// Outline returns as much of a plan as determines its present rule, or nil if the book has not taken its proposal.
func (b *Book) Outline(plan string) *terms.PlanView {
	v := b.votes[plan]
	if v == nil {
		return nil
	}
	return &terms.PlanView{ID: plan, Version: v.version, Procedure: v.procedure, Voting: v.voting, Stage: v.present().name, Terms: v.text}
}
