package page

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

// mostAlike is how many parties a headline names for the same answer. It counts more.
const mostAlike = 3

// namedIn returns the parties that have made the state of a plan, and that its headline can therefore name.
func namedIn(p *account.Plan) (ids []string) {
	v := p.View
	for _, h := range p.Deciding {
		ids = append(ids, h.Move.Capital)
	}
	switch yes := p.With(account.Consented); {
	case v.LostTo() != "":
		return ids
	case v.Outcome == terms.Withdrawn:
		return append(ids, v.Proposer)
	case v.Outcome == terms.Adopted && len(yes) == 1 && len(p.Answers) == 1:
		return append(ids, yes...)
	case v.Outcome == terms.Adopted:
		return ids
	}
	isNeeded := func(a account.Answer) bool {
		names := func(r terms.Reason) bool {
			return r.Kind != terms.ReasonNoQuorum && slices.Contains(r.Capitals, a.Capital)
		}
		return a.Is == account.Vetoed || a.Is != account.Consented && slices.ContainsFunc(v.Because, names)
	}
	if noes := account.Who(p.Answers, func(a account.Answer) bool { return a.SaysNo() && isNeeded(a) }); noes != nil {
		return append(ids, noes...)
	}
	for _, a := range p.Answers {
		isAlike := func(b account.Answer) bool {
			return b.Is == a.Is && b.Attempt() == a.Attempt() && b.Away == a.Away && isNeeded(b)
		}
		isToldYet := v.Outcome != terms.Open || a.HeldBack != nil || a.Away != ""
		if isToldYet && isNeeded(a) && (a.Fault != nil || len(account.Who(p.Answers, isAlike)) <= mostAlike) {
			ids = append(ids, a.Capital)
		}
	}
	return ids
}
