package report

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/explain/account"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/text"
)

// This file says that a plan has passed without a veto holder, and how a move has weakened or avoided a veto.

// passedOverLines names the veto holders without whom a plan was adopted. It leaves out what the lines about
// silence and faults explain.
func (w Words) passedOverLines(p *account.Plan) []string {
	if w.omitted != nil { // no signature proves that a vote is missing
		return nil
	}
	untold := slices.DeleteFunc(slices.Clone(p.PassedOver), func(x account.PassedOver) bool {
		hasSilenceLine := x.Answer.BySilence() && x.Version == p.View.Version
		hasFaultNote := w.book.IsForParty() && x.Answer.Is == account.KeptOut && x.Version == p.View.Version
		return hasSilenceLine || hasFaultNote || p.FaultDecidedVote(x)
	})
	missing := grouped(untold, holderOf, func(x account.PassedOver, who []string) string {
		return w.missingVote(p.View, x, who) + w.failedAttempt(x, who) + w.laterConsent(x, who)
	})
	return each(append(w.pastVetoes(p.View, p.PassedOver), missing...), func(clause string) string { return clause + "." })
}

func holderOf(x account.PassedOver) string { return x.Answer.Capital }
func vetoerOf(x account.PastVeto) string   { return x.Capital }

// grouped writes one clause for all capitals whose own clauses would differ only in the name.
func grouped[T any](all []T, capital func(T) string, clause func(x T, who []string) string) []string {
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
	return each(firsts, func(x T) string { return clause(x, groups[clause(x, nil)]) })
}

func (w Words) pastVetoes(v *terms.PlanView, all []account.PassedOver) []string {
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
	return grouped(vetoes, vetoerOf, w.pastVeto)
}

func (w Words) pastVeto(x account.PastVeto, who []string) string {
	clause := fmt.Sprintf("%s vetoed %s v%d", w.ListAll(who), w.Plan(x.Plan), x.Version)
	if x.IsWhole {
		return clause + ", which had the same terms"
	}
	return clause + only(x.Unchanged != nil, ", which had the same "+w.Terms(x.Unchanged))
}

// missingVote says how a stage has passed without some veto holders. It uses only what the record shows.
func (w Words) missingVote(v *terms.PlanView, x account.PassedOver, who []string) string {
	a, stage := x.Answer, ""
	followsOtherPlan := x.Vetoed != nil && x.Vetoed.Plan != v.ID
	version := only(followsOtherPlan, w.Plan(v.ID)+" ") + fmt.Sprint("v", x.Version)
	closed := version + " was adopted"
	if w.hasSeveralStages(v) {
		stage, closed = w.stage(v.Procedure, a.Stage), version+" passed that stage"
	}
	if x.Caller != "" {
		closed = w.nameAmid(x.Caller) + " closed the vote"
	}
	holds := w.do(who, "has", "have") + " a veto" + stage
	switch {
	case a.Away == account.Expelled:
		return w.ListAll(who) + " had a veto" + stage + ", but had been expelled before " + closed
	case a.Away == account.Left:
		return holds + ", but had left the talks before " + closed
	case a.Is == account.OnCondition:
		return holds + ", and consented only on a condition that was not met" + only(x.Caller != "", " when "+closed)
	case a.BySilence():
		return fmt.Sprintf("%s, but %s silence on v%d counted as consent", holds, w.its(who), x.Version)
	case x.Caller == a.Capital:
		return holds + ", but closed the vote without a vote of " + w.its(who) + " own"
	case x.Caller != "":
		_, them := w.pronouns(who)
		return holds + ", but " + closed + " without " + them
	}
	return holds + ", but " + closed + " without " + w.its(who) + " vote" + only(len(who) > 1, "s")
}

func (w Words) hasSeveralStages(v *terms.PlanView) bool {
	p := w.charter.ProcedureOf(v)
	return p != nil && len(p.Stages) > 1
}

// failedAttempt continues [Words.missingVote] with what the capitals had tried.
func (w Words) failedAttempt(x account.PassedOver, who []string) string {
	a := x.Answer
	a.Undone = 0             // a consent to other terms explains nothing
	if w.book.IsForParty() { // the copy's own note says as much about faults as its reader may know
		a.Fault = nil
	}
	if x.Vetoed != nil && a.PastNo != nil && *a.PastNo == (account.PastNo{Verb: terms.VerbVeto, Version: x.Vetoed.Version}) {
		a.PastNo = nil // that veto has its own sentence
	}
	if a.Is == account.OnCondition && a.Fault != nil { // the fault has kept out a later vote
		a.Is = account.KeptOut
	}
	attempt := w.attempt(a, who)
	return only(attempt != "", "; "+attempt)
}

// laterConsent continues [Words.missingVote] for capitals that have accepted the plan since.
func (w Words) laterConsent(x account.PassedOver, who []string) string {
	they, _ := w.pronouns(who)
	if x.ConsentedLater {
		return "; " + they + " consented in a later stage"
	}
	return only(x.Answer.Joined, "; "+they+" joined the agreement later")
}

// vetoRemarks says how the last move has weakened or avoided a veto.
func (t *teller) vetoRemarks(m *terms.Move, events []terms.Event) (all []rows.Effect) {
	var remarks []string
	switch uncited := t.book.JustUncited(); {
	case m.Verb == terms.VerbCall:
		remarks = t.passedOverByCall(m.Plan, events)
	case makesText(m):
		remarks = grouped(t.book.EvadedVetoes(m.Plan), vetoerOf, func(x account.PastVeto, who []string) string {
			mayVeto, isNeeded := t.book.VetoPower(m.Plan, x.Capital)
			they, _ := t.pronouns(who)
			return t.pastVeto(x, who) + only(mayVeto && !isNeeded, "; to block this version, "+they+" must veto again")
		})
	case len(uncited) > 0:
		are := " is"
		if len(uncited) > 1 {
			are = " are"
		}
		its := t.its([]string{m.Capital})
		remarks = []string{"replaces " + its + " earlier veto, so " + t.Terms(uncited) + are + " no longer cited"}
	}
	for _, remark := range remarks {
		all = append(all, rows.Effect{Text: remark, Look: text.Unsure})
	}
	return all
}

// passedOverByCall names the holders that are missing in the stage that a call has passed or, if the call has
// adopted the plan, in any stage.
func (t *teller) passedOverByCall(plan string, events []terms.Event) []string {
	i := slices.IndexFunc(events, func(e terms.Event) bool { return e.Kind == terms.EventStagePassed && e.Plan == plan })
	if i < 0 {
		return nil
	}
	v, all := t.book.Outline(plan), t.book.PassedOver(plan)
	if !t.book.IsDecided(plan) {
		all = slices.DeleteFunc(all, func(x account.PassedOver) bool { return x.Answer.Stage != events[i].Stage })
	}
	missing := func(x account.PassedOver, who []string) string {
		return t.missingVote(v, x, who) + t.laterConsent(x, who)
	}
	return append(t.pastVetoes(v, all), grouped(all, holderOf, missing)...)
}
