package page

import (
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/report/wording"
)

// standings follows how each plan stands, for the overview of a moment.
type standings struct {
	plans   []overview.Plan
	places  map[string]int // in plans, by id
	isStale bool           // the page does not have the overview of the present plans
}

// set notes how a plan stands. A new plan comes last.
func (s *standings) set(id string, plan overview.Plan) {
	place, isKnown := s.places[id]
	if !isKnown {
		place = len(s.plans)
		s.places[id] = place
		s.plans = append(s.plans, overview.Plan{})
	}
	s.isStale = s.isStale || s.plans[place] != plan
	s.plans[place] = plan
}

// expect notes a plan of the scenario before its proposal, so that the overview has the same total at all moments.
func (s *standings) expect(id string, w wording.Words) {
	s.set(id, overview.Plan{Name: w.ListedPlan(id), Ending: overview.NotYetProposed})
}

// addOverview gives the last of some new states the overview, if the overview has changed.
func (s *standings) addOverview(states []filmPlan) {
	if s.isStale && len(states) > 0 {
		states[len(states)-1].Overview = overview.Of(s.plans)
		s.isStale = false
	}
}

// noteStanding adds a plan to the overview. The page shows one plan at a time, so only the overview can tell
// that another was adopted without a veto holder.
func (p *politics) noteStanding(told *account.Plan) {
	plan := overview.PlanOf(told, p.words)
	plan.PassedOver = wording.Clean(p.words.PassedOverNames(told))
	p.standings.set(told.View.ID, plan)
}

// finalAccounts returns the accounts of all plans at the end of a run, and notes how the plans stand.
func (p *politics) finalAccounts(r *sim.Report) (all []*account.Plan) {
	p.standings = standings{places: map[string]int{}} // the report has the plans in the order of their proposals
	for i := range r.Plans {
		told := p.book().Plan(&r.Plans[i])
		p.noteStanding(told)
		all = append(all, told)
	}
	return all
}

// needsAttention reports whether a plan has failed, is undecided, or has an agreement that is over without a successor.
func needsAttention(p *account.Plan) bool {
	ending := overview.EndingOf(p)
	return ending != overview.InForce && ending != overview.Waiting && ending != overview.Replaced
}
