package check

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// counting has the conditions of consents and pledges that hold now, such as "if kyiv consents".
// The value is the plan of the consent, or nil for a pledge.
type counting map[*terms.Condition]*plan

// has reports whether a consent or pledge with this condition counts. Without a condition (nil), it
// always counts.
func (counts counting) has(when *terms.Condition) bool {
	_, holds := counts[when]
	return when == nil || holds
}

// assumed has the plans that count as adopted or in force while conditions are evaluated, although
// they are not yet. The value is "adopted" or "in-force".
type assumed map[*plan]string

// metConditions returns the conditions of consents and pledges that hold now. Such conditions can
// depend on each other. So metConditions first assumes that all of them hold, and that all open
// plans in their last stage are adopted. Then it drops each condition that does not hold, and each
// plan that does not pass this stage, until nothing changes. If a plan that is left would lose to a
// rival, it starts again without that plan.
func (w *world) metConditions() counting {
	losers := map[*plan]bool{}
	for {
		counts, adopted := w.metWithout(losers)
		if len(counts) == 0 {
			return counts
		}
		before := len(losers)
		_, beaten := w.contest(counts)
		for _, p := range beaten {
			if adopted[p] != "" {
				losers[p] = true
			}
		}
		if len(losers) == before {
			return counts
		}
	}
}

// metWithout returns the conditions that hold and the plans that pass, if some plans are not adopted.
func (w *world) metWithout(losers map[*plan]bool) (counting, assumed) {
	counts, adopted := counting{}, assumed{}
	for _, p := range w.plans {
		if p.Outcome != terms.Open || p.unchanged {
			continue
		}
		for _, s := range p.said {
			if s.when != nil {
				counts[s.when] = p
			}
		}
	}
	for _, g := range w.pledges {
		if g.If != nil {
			counts[g.If] = nil
		}
	}
	if len(counts) == 0 {
		return counts, nil
	}
	for _, p := range w.plans {
		if p.Outcome == terms.Open && p.isInLastStage() && !losers[p] {
			adopted[p] = string(terms.Adopted)
		}
	}
	for before := -1; len(counts) > 0 && before != len(counts)+len(adopted); {
		before = len(counts) + len(adopted)
		for c, p := range counts {
			if !w.holds(c, p, counts, adopted) {
				delete(counts, c)
			}
		}
		for p := range adopted {
			if !p.passes(w.vote(p, counts)) {
				delete(adopted, p)
			}
		}
	}
	return counts, adopted
}

// holds reports whether a condition holds. The parameter "at" is the plan to which the condition
// belongs, or nil. The parameter "counts" has the conditions of consents and pledges that hold now.
// The plans in the parameter "taken" count as adopted or in force, except in a condition with the
// field Not.
func (w *world) holds(c *terms.Condition, at *plan, counts counting, taken assumed) bool {
	if c.Not {
		positive := *c
		positive.Not = false
		return !w.holds(&positive, at, counts, nil)
	}
	if c.To != "" {
		at = w.plan(c.To)
	}
	all := func(capitals []string, is func(string) bool) bool {
		return at != nil && !slices.ContainsFunc(capitals, func(x string) bool { return !is(x) })
	}
	switch {
	case len(c.All) > 0:
		return w.allHold(c.All, at, counts, taken)
	case len(c.Any) > 0:
		return slices.ContainsFunc(c.Any, func(part terms.Condition) bool { return w.holds(&part, at, counts, taken) })
	case len(c.Consented) > 0:
		return all(c.Consented, func(x string) bool { return w.hasConsented(at, x, counts) })
	case len(c.Bound) > 0:
		return all(c.Bound, func(x string) bool { return at.hasAgreement() && at.agreement.binds(x) })
	case c.Pledged != "":
		return w.isPledged(c, counts)
	case c.Violated != "":
		at = w.plan(c.Violated)
		return at != nil && at.agreement != nil && at.agreement.isViolated(c)
	case c.Step != "":
		return string(w.stepStatus(c.Step)) == c.Is
	case c.Plan != "":
		p := w.plan(c.Plan)
		if p != nil && at != nil && at.Outcome == terms.Open && areRivals(p, at) {
			taken = nil
		}
		return p != nil && (w.is(p, c.Is, counts) || taken[p] == c.Is)
	case c.Test != nil && at != nil:
		return c.Test.Holds(at.Terms)
	case c.Test != nil && c.To == "":
		return slices.ContainsFunc(w.plans, func(p *plan) bool { return p.Outcome == terms.Adopted && c.Test.Holds(p.Terms) })
	}
	return false
}

// allHold reports whether all conditions hold. The other parameters are those of holds.
func (w *world) allHold(conditions []terms.Condition, at *plan, counts counting, taken assumed) bool {
	return !slices.ContainsFunc(conditions, func(c terms.Condition) bool { return !w.holds(&c, at, counts, taken) })
}

// is(p, word, counts) reports whether the word describes the plan p. The word can be its outcome,
// the status of its agreement, its stage, or "blocked": the plan cannot pass its stage unless a
// capital changes its answer.
func (w *world) is(p *plan, word string, counts counting) bool {
	if p.Outcome != terms.Open {
		return word == string(p.Outcome) || p.agreement != nil && word == string(p.agreement.Status)
	}
	return word == string(terms.Open) || word == p.Stage || word == terms.Blocked && w.vote(p, counts).verdict() == terms.Lost
}

// isPledged reports whether a condition about pledges holds, such as "force is pledged by paris".
func (w *world) isPledged(c *terms.Condition, counts counting) bool {
	var total terms.Number
	var by []string
	for _, g := range w.pledges {
		if g.Term == c.Pledged && counts.has(g.If) {
			by = append(by, g.Capital)
			if g.Value != nil {
				total += g.Value.Quantity
			}
		}
	}
	return len(by) >= c.ByAtLeast && total >= c.TotalAtLeast &&
		!slices.ContainsFunc(c.By, func(x string) bool { return !slices.Contains(by, x) })
}
