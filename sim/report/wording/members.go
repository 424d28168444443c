package wording

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

// RemainingRule returns a rule of a plan without the vetoes of those who are expelled, or were when its vote ended.
// It keeps those whose no still counts.
func RemainingRule(p *account.Plan, r *terms.Rule) terms.Rule {
	hasNoSay := func(a account.Answer) bool { return a.IsExpelled() && !a.SaysNo() }
	return r.WithoutVetoesOf(account.Who(p.Present().Answers, hasNoSay))
}

// Seating says what new plans need after an admission or an expulsion.
func (w Words) Seating(e *terms.Event) string {
	if FactsOf(e).Voting == nil {
		return "This also applies to the votes on new plans"
	}
	all, id := *FactsOf(e).Voting, e.Capitals[0]
	var needs []string
	isCounted := false
	for _, p := range all {
		stages := w.NeedsOf(&terms.PlanView{Procedure: p.Name, Voting: &p})
		needs = append(needs, terse.Only(len(all) > 1, p.Name+": ")+strings.Join(stages, "; "))
		isCounted = isCounted || slices.ContainsFunc(p.Stages, func(s terms.Stage) bool { return slices.Contains(s.Members, id) })
	}
	still := terse.Only(isCounted && w.Book.IsExpelled(id), ". "+w.Name(id)+" still counts, because the rule cannot do without it")
	return "New plans need: " + strings.Join(needs, "; ") + still
}

func ChangesVoters(m *terms.Move) bool {
	return m.Seating != nil && (m.Verb == terms.VerbAdmit || m.Verb == terms.VerbExpel)
}

// seatingPhrase words a move that changes the voters. It also fits if the capital was admitted or expelled earlier.
func seatingPhrase(m *terms.Move) Phrase {
	isVeto := func(seat string) bool { return strings.HasSuffix(seat, "/"+string(terms.RuleNoObjectionFrom)) }
	aim := "make %s a voting member" + terse.Only(slices.ContainsFunc(m.Seating.Seats, isVeto), " with a veto")
	if m.Verb == terms.VerbExpel {
		aim = "go on without %s as a member or voter"
	}
	return Phrase{"agrees to " + aim, "agree to " + aim, "agreement to " + aim}
}

// ExpelledAmong continues a sentence on a replacement that waits for capitals, if some of them cannot move.
func (w Words) ExpelledAmong(missing []string, old string) string {
	expelled := slices.DeleteFunc(slices.Clone(missing), func(id string) bool { return !w.Book.IsExpelled(id) })
	if len(expelled) == 0 {
		return ""
	}
	return fmt.Sprintf(". %s %s expelled, and cannot consent. The others can denounce %s, or admit %s again",
		w.ListAll(expelled), w.Are(expelled), w.Plan(old), w.Amid(expelled))
}
