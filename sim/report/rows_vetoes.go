package report

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// vetoRemarks says how the last move has weakened or avoided a veto.
func (t *teller) vetoRemarks(m *terms.Move, events []terms.Event) (all []rows.Effect) {
	var remarks []string
	switch uncited := t.Book.JustUncited(); {
	case m.Verb == terms.VerbCall:
		remarks = t.passedOverByCall(m.Plan, events)
	case wording.MakesText(m):
		remarks = wording.Grouped(t.Book.EvadedVetoes(m.Plan), wording.VetoerOf, func(x account.PastVeto, who []string) string {
			mayVeto, isNeeded := t.Book.VetoPower(m.Plan, x.Capital)
			isNeeded = isNeeded || t.state.LapsesWithout(m.Plan, x.Capital)
			they, _ := t.Pronouns(who)
			return t.PastVeto(x, who) + terse.Only(mayVeto && !isNeeded, "; to block this version, "+they+" must veto again")
		})
	case len(uncited) > 0:
		are := " is"
		if len(uncited) > 1 {
			are = " are"
		}
		its := t.Its([]string{m.Capital})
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
	v, all := t.Book.Outline(plan), t.Book.PassedOver(plan)
	if !t.Book.IsDecided(plan) {
		all = slices.DeleteFunc(all, func(x account.PassedOver) bool { return x.Answer.Stage != events[i].Stage })
	}
	missing := func(x account.PassedOver, who []string) string {
		return t.MissingVote(v, x, who) + t.LaterConsent(x, who)
	}
	return append(t.PastVetoes(v, all), wording.Grouped(all, wording.HolderOf, missing)...)
}

// endedAnswers says which answers the last move has ended, and which vetoes outlast a departure.
func (t *teller) endedAnswers(m *terms.Move) (all []rows.Effect) {
	add := func(words string) { all = append(all, rows.Effect{Text: words, Look: text.Unsure}) }
	in := func(plan string) string {
		return terse.Only(plan != m.Plan && !t.isOnlyPlan(plan), " ("+t.Plan(plan)+")")
	}
	ended := t.Book.JustEnded()
	if m.Verb == terms.VerbAmend && len(ended) > 1 {
		who := terse.Each(ended, func(x account.EndedAnswer) string { return x.Capital })
		add("the objections from " + t.ListAmid(who) + " are cleared")
		return all
	}
	fate := " is cleared"
	if m.Verb == terms.VerbExpel {
		fate = " is cancelled by the expulsion"
	}
	for _, x := range ended {
		add(t.Whose(x.Capital) + " " + wording.MoveNouns[x.Verb] + fate + in(x.Plan))
	}
	if m.Verb == terms.VerbLeave {
		for _, plan := range t.Book.StandingVetoes(m.Capital) {
			add(t.Whose(m.Capital) + " veto stands" + in(plan))
		}
	}
	return all
}

// vetoesBesideFaults names the vetoes in a summary whose last line gives only a fault as the cause.
func (p *page) vetoesBesideFaults(d *diagnosis) {
	for _, plan := range d.plans {
		if told := plan.Told; told.Cause == account.Fault && told.VetoedBy != nil {
			sentence := p.words.Handle(plan.ID) + " was vetoed by " + p.words.Amid(told.VetoedBy) + "."
			p.Para(text.Plain, "  ", "    ", d.run.filePrefix()+sentence)
		}
	}
}
