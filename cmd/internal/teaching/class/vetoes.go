package class

import (
	"slices"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
)

// vetoHolders returns the capitals that can each stop the text alone in its present stage. If all
// can, it returns none: the pages speak of a veto only where the rule gives some a stronger no than
// others.
func vetoHolders(t *recap.Table) []string {
	ballot := t.State.BallotOf(&t.Plan, t.Plan.Stage)
	holders := ballot.VetoHolders()
	if len(holders) == len(ballot.Voters()) {
		return nil
	}
	return holders
}

// vetoers returns the capitals whose no is a veto, in the file's order. After the vote, they are those
// that the report of a run would name.
func vetoers(t *recap.Table) (ids []string) {
	holders := vetoHolders(t)
	if t.Plan.Outcome == terms.Vetoed {
		holders = t.VetoedBy
	}
	for _, p := range t.Now.Parties {
		counts := t.Plan.Outcome == terms.Open || slices.Contains(t.VetoedBy, p.ID)
		if p.Symbol == recap.No && counts && slices.Contains(holders, p.ID) {
			ids = append(ids, p.ID)
		}
	}
	return ids
}
