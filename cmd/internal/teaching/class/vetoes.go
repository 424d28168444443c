package class

import (
	"slices"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
)

// vetoHolders returns the capitals that can each stop the text alone in its present stage. If all
// can, it returns none: the pages speak of a veto only where the rule gives some a stronger no than
// others.
func vetoHolders(t *recap.Table) (ids []string) {
	ballot, tally := t.State.BallotOf(&t.Plan, t.Plan.Stage), &t.Plan.Tally
	for _, p := range t.Now.Parties {
		i := slices.IndexFunc(ballot.Voters(), func(v terms.Voter) bool { return v.ID == p.ID })
		if i >= 0 && ballot.Vetoes(i) {
			ids = append(ids, p.ID)
		}
	}
	if len(ids) == len(tally.Consent)+len(tally.Object)+len(tally.Abstain)+len(tally.Absent) {
		return nil
	}
	return ids
}

// vetoers returns the capitals whose no is a veto, in the file's order. After the vote, a no is a
// veto only if the text could have passed without the vetoes.
func vetoers(t *recap.Table) (ids []string) {
	v, holders := &t.Plan, vetoHolders(t)
	for _, why := range v.Because {
		if v.Outcome == terms.Vetoed && why.Kind == terms.ReasonVeto {
			holders = append(holders, why.Capitals...)
		}
	}
	for _, p := range t.Now.Parties {
		if p.Symbol == recap.No && slices.Contains(holders, p.ID) {
			ids = append(ids, p.ID)
		}
	}
	if len(ids) == 0 || v.Outcome == terms.Open || v.Outcome == terms.Vetoed {
		return ids
	}
	if v.Outcome == terms.Adopted || !passesWith(t, slices.Concat(ids, v.Tally.Absent), terms.Consent) {
		return nil
	}
	return ids
}
