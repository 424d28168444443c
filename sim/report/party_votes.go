package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/analyst/tabled"
	"github.com/parley-sim/parley/sim/report/text"
)

// computedVotes lists, plan by plan, the computed moves of others in a copy. Each is a clue to a party's limits.
func (r *Run) computedVotes(w Words, all, computed []terms.Move) (notes []string) {
	var plans []string
	answers := map[string][]string{}
	add := func(plan, capital, answer string) {
		if answers[plan] == nil {
			plans = append(plans, plan)
		}
		if line := w.Name(capital) + ": " + answer; !slices.Contains(answers[plan], line) {
			answers[plan] = append(answers[plan], line)
		}
	}
	for _, m := range computed {
		add(m.Plan, m.Capital, w.computedMove(&m)+only(m.Version > 1, fmt.Sprintf(" (version %d)", m.Version)))
	}
	for _, p := range r.Scenario.Plans {
		for _, capital := range r.sender.simulated {
			hasMoved := slices.ContainsFunc(all, func(m terms.Move) bool { return m.Plan == p.ID && m.Capital == capital })
			if capital != r.party && !hasMoved && tabled.HasVote(&r.Scenario.Charter, &p.Draft, capital) {
				add(p.ID, capital, "no vote recorded")
			}
		}
	}
	for _, plan := range plans {
		what := "moves"
		if plan != "" {
			what = "votes on " + text.Quoted(w.Title(plan))
		}
		notes = append(notes, "The copy may reveal these simulated "+what+". "+strings.Join(answers[plan], "; ")+".")
	}
	return notes
}

func (w Words) computedMove(m *terms.Move) string {
	quoted := func(term string) string { return text.Quoted(w.term(term)) }
	switch m.Verb {
	case terms.VerbVeto, terms.VerbObject:
		return strings.TrimSpace("would refuse " + text.Join(each(m.Citing, quoted), "and"))
	case terms.VerbSay:
		return "would not consent"
	case terms.VerbDo:
		return "would fulfill an obligation"
	case terms.VerbPledge:
		return "would pledge " + quoted(m.Term)
	}
	return "would " + string(m.Verb)
}
