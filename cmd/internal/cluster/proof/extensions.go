package proof

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// extension is one extension of an agreement.
type extension struct {
	event *terms.Event
	move  uint64
	moves []*terms.Entry // about the plan, since the adoption or the last extension
}

// decidesExtensions reports whether the rules ask a capital about an extension at the given time.
func (p *Proof) decidesExtensions(t *Text, id string, at terms.Instant) bool {
	if slices.ContainsFunc(t.view.Agreement.Out, func(x terms.Exit) bool { return x.Capital == id && x.At < at }) {
		return false
	}
	if body := t.Proposed.ExtendedBy; body != nil {
		return slices.Contains(body.Members, id)
	}
	reserved := p.backup.State.Charter().Reserved(t.Terms)
	return slices.Contains(reserved, id) || slices.ContainsFunc(t.Stages, func(s Stage) bool { return slices.Contains(s.Members, id) })
}

// answerCouldBeMissing reports whether an extension came about without an answer that the capital's own key
// has signed, in a part of the record for which the capital does not vouch.
func (p *Proof) answerCouldBeMissing(c *Capital, x *extension) bool {
	isOwn := func(e *terms.Entry) bool { return e.Move.Capital == c.ID && p.act(e).GivenBy == nil }
	if c.VouchesUpTo >= x.move || c.VouchesUpTo == x.move-1 && isOwn(&p.backup.Entries()[x.move-1]) {
		return false
	}
	for _, e := range slices.Backward(x.moves) {
		if e.Move.Capital != c.ID || isAboutConduct(&e.Move) {
			continue
		}
		switch e.Move.Verb {
		case terms.VerbExtend: // another capital's proposal can have removed this consent
			return !isOwn(e) || !slices.Contains(x.event.Capitals, c.ID)
		case terms.VerbObject, terms.VerbVeto, terms.VerbAbstain:
			return !isOwn(e)
		case terms.VerbLift:
			return true
		}
	}
	return true
}

// extensionText has a sentence for each capital whose no to an extension others could have dropped.
func (p *Proof) extensionText(w wording.Words, t *Text) (sentences []string) {
	for i := range p.Capitals {
		c := &p.Capitals[i]
		first := slices.IndexFunc(t.vote.extensions, func(x extension) bool {
			return p.decidesExtensions(t, c.ID, x.event.Time) && p.answerCouldBeMissing(c, &x)
		})
		if first >= 0 {
			sentences = append(sentences, fmt.Sprintf("NOT PROVED: that %s allowed %s to be extended. "+
				"Extension %d, at move %d, passed without a signed vote from this capital. "+
				"It does not vouch for the record that far, so its vote could be missing.",
				w.Amid([]string{c.ID}), planLabel(t.Plan), first+1, t.vote.extensions[first].move))
		}
	}
	return sentences
}
