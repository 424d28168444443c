package account

import "github.com/parley-sim/parley/node/terms"

// countConsents notes the consents of a plan that an event decides. Those of a rival that has won are noted too,
// because the rival can be proposed again.
func (b *Book) countConsents(v *vote, e *terms.Event) {
	if e.Tally != nil {
		v.consents = len(e.Tally.Consent)
	}
	if winner := b.votes[(&terms.PlanView{Because: e.Reasons}).LostTo()]; winner != nil {
		v.consentsOfWinner = winner.consents
	}
}

// ConsentsAtLoss returns how many consents a plan and its rival had when the rival won. rival is 0 if none has.
func (b *Book) ConsentsAtLoss(plan string) (own, rival int) {
	if v := b.votes[plan]; v != nil {
		return v.consents, v.consentsOfWinner
	}
	return 0, 0
}
