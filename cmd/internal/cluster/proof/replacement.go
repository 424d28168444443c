package proof

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// hasSignedBy reports whether a capital's own consent to the text is what bound it at the given move.
func (p *Proof) hasSignedBy(t *Text, id string, move uint64) bool {
	for _, e := range slices.Backward(t.vote.moves) {
		if e.Result.Sequence <= move && e.Move.Capital == id && hasEvent(e, terms.EventJoined) {
			return p.act(e).GivenBy == nil && p.byID[id].covers(t.vote.made)
		}
	}
	return slices.Contains(t.Signed, id)
}

// replacementText names the capitals whose agreement was replaced without a proved consent to its successor.
func (p *Proof) replacementText(w wording.Words, t *Text) []string {
	successor := p.byPlan[t.ReplacedBy]
	if successor == nil {
		return nil
	}
	needed := slices.Clone(t.Bound)
	if procedure := p.backup.State.Charter().ProcedureOf(successor.view); len(procedure.Binds) > 0 {
		// A decision rests on those who voted for it, and not on those whom it binds.
		needed = slices.Concat(successor.Unproven, successor.Silent, successor.InNamesOf)
	}
	unproved := slices.DeleteFunc(needed, func(id string) bool { return p.hasSignedBy(successor, id, t.vote.changed) })
	if len(unproved) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("NOT PROVED: that %s consented to replacing %s with %s. "+
		"The rules count it as replaced at move %d.",
		w.Amid(unproved), planLabel(t.Plan), planLabel(successor.Plan), t.vote.changed)}
}
