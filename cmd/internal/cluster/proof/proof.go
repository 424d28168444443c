// Package proof says what the signatures of a valid record prove, and what they leave open.
// Package record has checked them when it read the backup.
//
// A signature proves something about a key, not about a capital. The others can expel a capital and
// admit it again with a key that they hold themselves. This package calls that a given key, and
// never counts what it signs as the capital's own.
package proof

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// Proof is what a valid record proves. Moves are named by their numbers in the record.
type Proof struct {
	Capitals []Capital `json:"capitals"`
	Agreed   []Text    `json:"agreed"`
	Changes  []Change  `json:"changes"`

	// Unvouched has the moves for which no capital vouches, other than the one that made them. They
	// could have been dropped or put in another order, or changed by their own capital.
	Unvouched []Span `json:"unvouched"`

	backup       *record.Backup
	named        *terms.Charter // see namedCharter
	byID         map[string]*Capital
	byPlan       map[string]*Text
	givenBy      []*Signers    // for each move: who gave the key that signed it; nil if that is no given key
	refusedGiven map[seat]bool // the rules have refused a move about the plan that a given key has signed
}

// seat is a capital in the vote on a plan.
type seat struct{ plan, capital string }

// Span is the moves from First to Last.
type Span struct {
	First uint64 `json:"first"`
	Last  uint64 `json:"last"`
}

// Of returns the proof of a backup that record.ReadBackup has accepted. It must have a charter.
func Of(b *record.Backup) *Proof {
	p := &Proof{Agreed: []Text{}, Changes: []Change{}, Unvouched: []Span{}, backup: b, byPlan: map[string]*Text{}, refusedGiven: map[seat]bool{}}
	p.followKeys()
	p.findUnvouched()
	p.named = p.namedCharter()
	votes, words := p.followVotes(), p.wordsAtEnd(b.State.Charter(), asItIs)
	plans := slices.DeleteFunc(b.State.Plans(), func(plan terms.PlanView) bool { return plan.Outcome != terms.Adopted })
	denials := untakenDenials(plans, b.Entries(), func(e *terms.Entry) bool { return p.act(e).GivenBy == nil })
	for i := range plans {
		t := p.text(votes.all[plans[i].ID], &plans[i], words)
		t.denials = denials[t.Plan]
		t.RefusedNoes = p.refusedNoes(&t, votes.refused[t.Plan])
		p.Agreed = append(p.Agreed, t)
	}
	for i := range p.Agreed {
		p.byPlan[p.Agreed[i].Plan] = &p.Agreed[i]
	}
	p.findEarlierNoes(votes.noes)
	return p
}

func (p *Proof) findUnvouched() {
	furthest := slices.SortedFunc(slices.Values(p.Capitals), func(a, b Capital) int { return cmp.Compare(b.VouchesUpTo, a.VouchesUpTo) })
	for i, e := range p.backup.Entries() {
		move := e.Result.Sequence
		other := slices.IndexFunc(furthest, func(c Capital) bool { return c.ID != e.Move.Capital && !p.givenBy[i].has(c.ID) })
		last := len(p.Unvouched) - 1
		switch {
		case other >= 0 && furthest[other].VouchesUpTo >= move:
		case last >= 0 && p.Unvouched[last].Last == move-1:
			p.Unvouched[last].Last = move
		default:
			p.Unvouched = append(p.Unvouched, Span{move, move})
		}
	}
}

// FirstDifference returns the number of the first move in which two records differ, or 0 if one
// continues the other. The keys are in the moves, so such records have the same keys.
func FirstDifference(a, b []terms.Entry) uint64 {
	for i := range min(len(a), len(b)) {
		x, _ := a[i].Move.AsSubmission().Encode() // both were decoded, so they can be encoded
		y, _ := b[i].Move.AsSubmission().Encode()
		if a[i].Index != b[i].Index || a[i].RaftTerm != b[i].RaftTerm || !bytes.Equal(x, y) {
			return uint64(i + 1)
		}
	}
	return 0
}
