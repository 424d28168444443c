package wording

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/text"
)

// This file says that a plan has passed without a veto holder, and how a move has weakened or avoided a veto.

// passedOverLines names the veto holders without whom a plan was adopted. It leaves out what the lines about
// silence and faults explain.
func (w Words) passedOverLines(p *account.Plan) []string {
	if w.Omitted != nil { // no signature proves that a vote is missing
		return nil
	}
	untold := slices.DeleteFunc(slices.Clone(p.PassedOver), func(x account.PassedOver) bool {
		hasSilenceLine := x.Answer.BySilence() && x.Version == p.View.Version
		hasFaultNote := w.Book.IsForParty() && x.Answer.Is == account.KeptOut && x.Version == p.View.Version
		hasFaultLine := p.FaultDecidedVote(x) && x.Caller == "" // a caller shares the cause with the fault
		return hasSilenceLine || hasFaultNote || hasFaultLine
	})
	missing := Grouped(untold, HolderOf, func(x account.PassedOver, who []string) string {
		return w.MissingVote(p.View, x, who) + w.failedAttempt(x, who) + w.LaterConsent(x, who)
	})
	wasExpelled := func(x account.PassedOver) bool { return x.WasExpelled }
	expelled := Grouped(terse.Filter(p.PassedOver, wasExpelled), HolderOf, func(_ account.PassedOver, who []string) string {
		return w.Do(who, "was", "were") + " expelled for part of the vote"
	})
	return terse.Each(slices.Concat(w.PastVetoes(p.View, p.PassedOver), missing, expelled), func(clause string) string { return clause + "." })
}

// overriddenVetoLines names the capitals that vetoed values of an adopted text, and have not consented to that text.
func (w Words) overriddenVetoLines(p *account.Plan) []string {
	if w.Omitted != nil {
		return nil
	}
	return Grouped(w.Book.OverriddenVetoes(p), VetoerOf, func(x account.PastVeto, who []string) string {
		plan := terse.Only(x.Plan != p.View.ID, w.Plan(p.View.ID)+" ")
		return fmt.Sprintf("%s, but %sv%d was adopted without %s consent.", w.PastVeto(x, who), plan, p.View.Version, w.Its(who))
	})
}

// PassedOverNames lists the veto holders without whom a plan was adopted, or returns "".
func (w Words) PassedOverNames(p *account.Plan) string {
	holders := slices.Compact(slices.Sorted(slices.Values(terse.Each(p.PassedOver, HolderOf))))
	return text.Join(w.Names(holders), "and")
}

func HolderOf(x account.PassedOver) string { return x.Answer.Capital }
func VetoerOf(x account.PastVeto) string   { return x.Capital }

// Grouped writes one clause for all capitals whose own clauses would differ only in the name.
func Grouped[T any](all []T, capital func(T) string, clause func(x T, who []string) string) []string {
	var firsts []T
	groups := map[string][]string{}
	for _, x := range all {
		key := clause(x, nil)
		if groups[key] == nil {
			firsts = append(firsts, x)
		}
		if !slices.Contains(groups[key], capital(x)) {
			groups[key] = append(groups[key], capital(x))
		}
	}
	return terse.Each(firsts, func(x T) string { return clause(x, groups[clause(x, nil)]) })
}

func (w Words) PastVetoes(v *terms.PlanView, all []account.PassedOver) []string {
	var vetoes []account.PastVeto
	for _, x := range all {
		if x.Vetoed == nil {
			continue
		}
		past := *x.Vetoed
		if past.Plan == v.ID && past.Version == v.Version { // a version is not compared with itself
			past.Unchanged, past.IsWhole = nil, false
		}
		vetoes = append(vetoes, past)
	}
	return Grouped(vetoes, VetoerOf, w.PastVeto)
}

func (w Words) PastVeto(x account.PastVeto, who []string) string {
	did := "vetoed"
	if x.IsObjection {
		did = "objected to"
	}
	clause := fmt.Sprintf("%s %s %s v%d", w.ListAll(who), did, w.Plan(x.Plan), x.Version)
	if x.IsWhole {
		return clause + ", which had the same terms"
	}
	return clause + terse.Only(x.Unchanged != nil, ", which had the same "+w.Terms(x.Unchanged))
}

// MissingVote says how a stage has passed without some veto holders. It uses only what the record shows.
func (w Words) MissingVote(v *terms.PlanView, x account.PassedOver, who []string) string {
	a, stage := x.Answer, ""
	followsOtherPlan := x.Vetoed != nil && x.Vetoed.Plan != v.ID
	version := terse.Only(followsOtherPlan, w.Plan(v.ID)+" ") + fmt.Sprint("v", x.Version)
	closed := version + " was adopted"
	if w.HasSeveralStages(v) {
		stage, closed = w.InStage(v.Procedure, a.Stage), version+" passed that stage"
	}
	if x.Caller != "" {
		closed = w.NameAmid(x.Caller) + " closed the vote"
	}
	holds := w.Do(who, "has", "have") + " a veto" + stage
	switch {
	case a.Away == account.Expelled:
		return w.ListAll(who) + " had a veto" + stage + ", but had been expelled before " + closed
	case a.Away == account.Left:
		return holds + ", but had left the talks before " + closed
	case a.Is == account.OnCondition:
		return holds + ", and consented only on a condition that was not met" + terse.Only(x.Caller != "", " when "+closed)
	case a.BySilence():
		return fmt.Sprintf("%s, but %s silence on v%d counted as consent", holds, w.Its(who), x.Version)
	case x.Caller == a.Capital:
		return holds + ", but closed the vote without a vote of " + w.Its(who) + " own"
	case x.Caller != "":
		_, them := w.Pronouns(who)
		return holds + ", but " + closed + " without " + them
	}
	return holds + ", but " + closed + " without " + w.Its(who) + " vote" + terse.Only(len(who) > 1, "s")
}

func (w Words) HasSeveralStages(v *terms.PlanView) bool {
	p := w.Charter.ProcedureOf(v)
	return p != nil && len(p.Stages) > 1
}

// failedAttempt continues [Words.missingVote] with what the capitals had tried.
func (w Words) failedAttempt(x account.PassedOver, who []string) string {
	a := x.Answer
	a.Undone = 0             // a consent to other terms explains nothing
	if w.Book.IsForParty() { // the copy's own note says as much about faults as its reader may know
		a.Fault = nil
	}
	if x.Vetoed != nil && a.PastNo != nil && *a.PastNo == (account.PastNo{Verb: terms.VerbVeto, Version: x.Vetoed.Version}) {
		a.PastNo = nil // that veto has its own sentence
	}
	if a.Is == account.OnCondition && a.Fault != nil { // the fault has kept out a later vote
		a.Is = account.KeptOut
	}
	attempt := w.attempt(a, who)
	return terse.Only(attempt != "", "; "+attempt)
}

// LaterConsent continues [Words.missingVote] for capitals that have accepted the plan since.
func (w Words) LaterConsent(x account.PassedOver, who []string) string {
	they, _ := w.Pronouns(who)
	if x.ConsentedLater {
		return "; " + they + " consented in a later stage"
	}
	return terse.Only(x.Answer.Joined, "; "+they+" joined the agreement later")
}
