package editor

import (
	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
)

// note says in a few words who refuses a plan, or whether it is in force.
func note(c *recap.Conference, plan string) string {
	v, _ := c.State.Plan(plan)
	switch {
	case v.Agreement == nil:
		return c.Book.RefusersInShort(c.Standings(&v, true))
	case c.Book.IsSimulated(&v):
		return ""
	}
	return map[terms.Status]string{terms.InForce: "in force", terms.Awaiting: "not yet in force"}[v.Agreement.Status]
}

// wouldAccept reports whether the policy of a capital consents to the text when it gets to it.
func wouldAccept(c *recap.Conference, v *terms.PlanView, id string) bool {
	p, a := feasible.PartyOf(c.Scenario, id).Policy, c.Assess(v, id)
	return p != nil && a.Stance() == policy.Accepts && c.Scenario.Start.Add(a.Wait) <= v.DecidedAt && (a.Scored || p.Otherwise == model.AnswerConsent)
}
