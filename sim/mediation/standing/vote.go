package standing

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
)

// vote is what the account does not have of one version of a plan.
type vote struct {
	version int
	opened  terms.Instant
	author  string // who made this version by a said move
	holder  string // in a working text: the party whose position the author of the file assumes it to be
	adopted bool

	said     map[string]Move // the last said answer of each party, also if it was refused
	assessed map[string]policy.Assessment
}

// isPlayed reports whether a policy plays a party, so that its silence, too, is computed.
func (b *Book) isPlayed(party string) bool {
	return b.computed != nil && feasible.PartyOf(b.Scenario, party).Policy != nil
}

// Account returns what the record says of a plan. A standing adds to it what is assumed of the parties.
func (b *Book) Account(v *terms.PlanView) *account.Plan { return b.Words.Book.Plan(v) }

// BySilence returns the parties whose silence a vote has counted as consent.
func (b *Book) BySilence(v *terms.PlanView) []string {
	return account.Who(b.Account(v).Answers, account.Answer.BySilence)
}

// isUnsaid reports whether nobody has said an answer to a plan: a policy gave it, or kept silent.
func (b *Book) isUnsaid(plan string, a account.Answer) bool {
	switch {
	case b.IsWorking(plan):
		return true
	case a.Entry != nil:
		return b.IsComputed(&a.Entry.Move)
	case a.HeldBack != nil && !a.BySilence():
		return b.IsComputed(a.HeldBack)
	}
	return b.isPlayed(a.Capital)
}

// lastAnswers returns the answer of each party that a stage has asked so far, in the last such stage.
func (b *Book) lastAnswers(v *terms.PlanView) (all []account.Answer) {
	places := map[string]int{}
	for _, s := range b.Account(v).Stages {
		for _, a := range s.Answers {
			if i, asked := places[a.Capital]; asked {
				all[i] = a
			} else {
				places[a.Capital], all = len(all), append(all, a)
			}
		}
	}
	return all
}

// Positions returns what the rule counts for each party that a stage has asked so far, in the last such stage.
func (b *Book) Positions(v *terms.PlanView) map[string]terms.Position {
	all := map[string]terms.Position{}
	for _, a := range b.lastAnswers(v) {
		all[a.Capital] = a.Counts
	}
	return all
}

// Assess compares the present text of a proposed plan with the limits of a party, once for each version.
func (b *Book) Assess(v *terms.PlanView, party string) policy.Assessment {
	x := b.votes[v.ID]
	if x == nil {
		return policy.Assess(b.Scenario, party, v.Terms)
	}
	a, known := x.assessed[party]
	if !known {
		a = policy.Assess(b.Scenario, party, v.Terms)
		x.assessed[party] = a
	}
	return a
}
