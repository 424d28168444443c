package overview

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

// Ending is how a plan stands, without dates and texts.
type Ending int

// The endings.
const (
	NeverProposed  Ending = iota
	NotYetProposed        // the run is not over
	NeverCommitted
	ProposalRefused
	Open
	Undecided // the deadline has passed, but the nodes could not close the vote
	Vetoed
	Rejected
	Lapsed
	Withdrawn
	Waiting // adopted, and can still enter into force
	CannotStart
	InForce
	Expired
	Replaced
	Collapsed
)

// EndingOf returns the ending of a plan. Like the JSON report, it calls a plan vetoed only if the rules do.
func EndingOf(p *account.Plan) Ending {
	v := p.View
	switch {
	case v.Version == 0:
		return byAbsence[p.Absence]
	case p.Overdue:
		return Undecided
	case v.Agreement == nil:
		return byOutcome[v.Outcome]
	case p.Obstacle != nil:
		return CannotStart
	case account.Successor(v.Agreement) != "":
		return Replaced
	}
	return byStatus[v.Agreement.Status]
}

//exhaustive:enforce
var byAbsence = map[account.NoVersion]Ending{
	account.NeverProposed: NeverProposed, account.NeverCommitted: NeverCommitted, account.ProposalRefused: ProposalRefused,
}

var byOutcome = map[terms.Outcome]Ending{
	terms.Open: Open, terms.Vetoed: Vetoed, terms.Rejected: Rejected, terms.Lapsed: Lapsed, terms.Withdrawn: Withdrawn,
}

var byStatus = map[terms.Status]Ending{
	terms.Awaiting: Waiting, terms.InForce: InForce, terms.Expired: Expired, terms.Collapsed: Collapsed,
}

// String returns the words for an ending: "adopted, but cannot start".
func (e Ending) String() string { return phrases[e].is }

// phrases has the words for each ending, as a fact and as a prediction.
//
//exhaustive:enforce
var phrases = map[Ending]struct{ is, would string }{
	NeverProposed:   {"never proposed", "would not be proposed"},
	NotYetProposed:  {"not proposed yet", "would not be proposed yet"},
	NeverCommitted:  {"proposed, but not committed", "would be proposed, but not committed"},
	ProposalRefused: {"proposal refused", "proposal would be refused"},
	Open:            {"still open", "would still be open"},
	Undecided:       {"undecided because the nodes could not close the vote", "would be undecided"},
	Vetoed:          {"vetoed", "would be vetoed"},
	Rejected:        {"rejected", "would be rejected"},
	Lapsed:          {"lapsed", "would lapse"},
	Withdrawn:       {"withdrawn", "would be withdrawn"},
	Waiting:         {"adopted, but not yet in force", "would be adopted, but not yet in force"},
	CannotStart:     {"adopted, but cannot start", "would be adopted, but could not start"},
	InForce:         {"in force", "would be in force"},
	Expired:         {"expired", "would expire"},
	Replaced:        {"replaced", "would be replaced"},
	Collapsed:       {"collapsed", "would collapse"},
}
