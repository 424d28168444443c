package inforce

import (
	"math"

	"github.com/parley-sim/parley/node/agreed"
	"github.com/parley-sim/parley/node/terms"
)

// PastContradiction is a contradiction that held for some time, and no longer does.
// Its Capitals are those that both agreements bound at once.
type PastContradiction struct {
	Contradiction
	Until terms.Instant `json:"until"`
}

// never is the end of a period that is not over.
const never = terms.Instant(math.MaxInt64)

type period struct{ from, until terms.Instant }

// Past returns the contradictions that are over at the end of a record. The other arguments are those of [Of].
func Past(charter *terms.Charter, plans []terms.PlanView, indexOf agreed.IndexOf, drafts Drafts,
	record []terms.Entry) (all []PastContradiction) {
	entered := agreed.InOrder(plans, indexOf, func(a *terms.Agreement) bool { return a.Since != 0 })
	if len(entered) < 2 {
		return nil
	}
	comparer := newComparer(charter, drafts)
	bound := make([]map[string][]period, len(entered))
	for i, later := range entered {
		bound[i] = periodsBound(later, record)
		for k, earlier := range entered[:i] {
			var c PastContradiction
			for _, capital := range charter.Capitals {
				if end := endOfOverlap(bound[k][capital.ID], bound[i][capital.ID]); end != 0 {
					c.Capitals = append(c.Capitals, capital.ID)
					c.Until = laterOf(c.Until, end)
				}
			}
			if c.Capitals == nil || c.Until == never {
				continue
			}
			c.Plans, c.Terms = [2]string{earlier.ID, later.ID}, comparer.differingTerms(earlier, later)
			c.IsReplacement = comparer.replaces(later, earlier)
			if c.Terms != nil {
				all = append(all, c)
			}
		}
	}
	return all
}

// laterOf is like max, but a can be unset. Instants before 1970 are negative.
func laterOf(a, b terms.Instant) terms.Instant {
	if a == 0 {
		return b
	}
	return max(a, b)
}

// endOfOverlap returns when two lists of periods last overlap, or 0 if they never do.
func endOfOverlap(some, others []period) (last terms.Instant) {
	for _, a := range some {
		for _, b := range others {
			if end := min(a.until, b.until); max(a.from, b.from) < end {
				last = laterOf(last, end)
			}
		}
	}
	return last
}

// periodsBound returns, by capital, when an agreement was in force and bound it.
func periodsBound(v *terms.PlanView, record []terms.Entry) map[string][]period {
	a := v.Agreement
	whole := period{a.Since, a.Until}
	if a.Status == terms.InForce {
		whole.until = never
	}
	all := map[string][]period{}
	joined := map[string]terms.Instant{} // of the capitals that an event has shown to be bound
	note := func(id string, at terms.Instant) {
		if _, isBound := joined[id]; !isBound { // taking back a notice is also told as joining
			joined[id] = max(at, whole.from)
		}
	}
	release := func(id string, at terms.Instant) {
		note(id, whole.from)
		all[id] = append(all[id], period{joined[id], at})
		delete(joined, id)
	}
	for i := range record {
		for _, e := range record[i].Result.Events {
			switch {
			case e.Plan != v.ID || len(e.Capitals) == 0:
			case e.Kind == terms.EventJoined:
				note(e.Capitals[0], e.Time)
			case e.Kind == terms.EventNotice:
				note(e.Capitals[0], whole.from)
			case e.Kind == terms.EventOut:
				release(e.Capitals[0], e.Time)
			}
		}
	}
	for _, id := range a.Bound {
		release(id, whole.until)
	}
	return all
}
