package report

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/explain/account"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/text"
)

// This file words vetoes, and the answers that have ceased to count. Like [Words.Book], its exported methods are
// for Parley's own packages.

// VetoedBy continues the state of a rejected plan that a veto has stopped: ": VETOED by South".
// It is no part of [Words.State], because JSON and the last line of a run keep the stored outcome.
func (w Words) VetoedBy(p *account.Plan) string { return w.vetoedBy(p.View.Outcome, p.VetoedBy) }

// vetoedAt is like [Words.VetoedBy], for the event that decides a plan.
func (w Words) vetoedAt(e *terms.Event) string {
	return w.vetoedBy(terms.Outcome(e.Detail), w.book.VetoedBy(e))
}

func (w Words) vetoedBy(stored terms.Outcome, capitals []string) string {
	if stored != terms.Rejected || capitals == nil {
		return ""
	}
	return ": VETOED by " + w.Amid(capitals)
}

// Blockers says who stands in the way of a plan, without their reasons, in one sentence for each kind of answer.
func (w Words) Blockers(p *account.Plan) []string {
	var blocking []account.Answer
	for _, a := range p.Present().Answers {
		names := func(r terms.Reason) bool { return slices.Contains(r.Capitals, a.Capital) }
		if a.Counts != terms.Consent && slices.ContainsFunc(p.View.Because, names) {
			blocking = append(blocking, a)
		}
	}
	return each(w.groupsOf(blocking), func(g positionGroup) string { return w.ListAll(g.capitals) + " " + g.did + "." })
}

func (w Words) hasNoVeto(who []string) string {
	return w.do(who, "has", "have") + " no veto under this rule"
}

// voteIsOver begins the effect of a move that comes after the decision.
// If the agreement has ended too, that is the cause: until then, a capital could still join it.
func (t *teller) voteIsOver(plan string) string {
	if v, has := t.state.Plan(plan); has && v.Agreement != nil && isOver(v.Agreement) {
		if successor := account.Successor(v.Agreement); successor != "" {
			return t.Plan(plan) + " has been replaced by " + t.Plan(successor)
		}
		return t.Plan(plan) + " has " + string(v.Agreement.Status)
	}
	return "the vote has closed" + only(t.adopted[plan], ", and "+t.Plan(plan)+" stays adopted")
}

// endedAnswers says which answers the last move has ended, and which vetoes outlast a departure.
func (t *teller) endedAnswers(m *terms.Move) (all []rows.Effect) {
	add := func(words string) { all = append(all, rows.Effect{Text: words, Look: text.Unsure}) }
	in := func(plan string) string { return only(plan != m.Plan && !t.isOnlyPlan(plan), " ("+t.Plan(plan)+")") }
	ended := t.book.JustEnded()
	if m.Verb == terms.VerbAmend && len(ended) > 1 {
		who := each(ended, func(x account.EndedAnswer) string { return x.Capital })
		add("the objections from " + t.listAmid(who) + " are cleared")
		return all
	}
	fate := " is cleared"
	if m.Verb == terms.VerbExpel {
		fate = " is cancelled by the expulsion"
	}
	for _, x := range ended {
		add(t.Whose(x.Capital) + " " + moveNouns[x.Verb] + fate + in(x.Plan))
	}
	if m.Verb == terms.VerbLeave {
		for _, plan := range t.book.StandingVetoes(m.Capital) {
			add(t.Whose(m.Capital) + " veto stands" + in(plan))
		}
	}
	return all
}

func isEndedBy(a account.Answer, verb terms.Verb) bool { return a.Ended != nil && a.Ended.By == verb }

// departures says whose answers have ended because they left the talks. If the plan is not adopted, it also
// names the other voters that have left.
func (w Words) departures(p *account.Plan) (lines []string) {
	var others []string
	for _, a := range p.Answers {
		if isEndedBy(a, terms.VerbLeave) {
			lines = append(lines, w.departure(a, p.View))
		} else if a.Away == account.Left && slices.Contains(p.View.Tally.Absent, a.Capital) {
			others = append(others, a.Capital)
		}
	}
	if others != nil && p.View.Outcome != terms.Adopted {
		lines = append(lines, w.ListAll(others)+" left the talks.")
	}
	return lines
}

func (w Words) departure(a account.Answer, v *terms.PlanView) string {
	return w.Name(a.Capital) + " left the talks, which cleared " + w.endedAnswer(a.Ended, v) + "."
}

// endedAnswer writes "its consent", with the version if that is not the last one.
func (w Words) endedAnswer(x *account.EndedAnswer, v *terms.PlanView) string {
	m := &terms.Move{Verb: x.Verb}
	return w.its([]string{x.Capital}) + " " + MoveNoun(m) + only(x.Version < v.Version, toVersion(m, x.Version))
}

// uncounted names the last answers that the adoption of a plan did not count.
func (w Words) uncounted(p *account.Plan) []string {
	if w.omitted != nil { // the caller tells the attempts that a signature proves
		return nil
	}
	return append(w.departures(p), w.overriddenNoes(p)...)
}

// whyAdopted is like uncounted, but names only the departures that the adoption needed.
func (w Words) whyAdopted(p *account.Plan) (lines []string) {
	for _, capital := range w.book.NeededDepartures(p) {
		lines = append(lines, w.departure(*p.Answer(capital), p.View))
	}
	return append(lines, w.overriddenNoes(p)...)
}

// overriddenNoes names the objections that an amendment has ended, and the vetoes of capitals that have none.
func (w Words) overriddenNoes(p *account.Plan) (lines []string) {
	for _, a := range p.Answers {
		if isEndedBy(a, terms.VerbAmend) && !a.BySilence() { // the line about its silence has the objection
			whose := w.WhoseAmid(a.Capital)
			lines = append(lines, fmt.Sprintf("An amendment cleared %s objection to version %d.", whose, a.Ended.Version))
		}
	}
	return append(lines, w.powerlessVetoes(p)...)
}

func (w Words) powerlessVetoes(p *account.Plan) []string {
	who := account.Who(p.Answers, func(a account.Answer) bool { return a.PowerlessVeto && !a.Joined })
	if who == nil {
		return nil
	}
	lacksVeto := w.hasNoVeto(who)
	isAmongThem := func(x account.PassedOver) bool { return slices.Contains(who, x.Answer.Capital) }
	if slices.ContainsFunc(p.PassedOver, isAmongThem) { // the capital has a veto in another stage
		they, _ := w.pronouns(who)
		lacksVeto = w.ListAll(who) + " had no veto when " + they + " tried to use one"
	}
	lines := []string{lacksVeto + ", so " + w.its(who) + " veto" + only(len(who) > 1, "es") + " did not count as a no vote."}
	for _, id := range who {
		if a := p.Answer(id); a.IsMove() && a.Counts != terms.Absent {
			lines = append(lines, w.Whose(id)+" earlier "+countedNouns[a.Counts]+" still counts.")
		}
	}
	return lines
}

var countedNouns = map[terms.Position]string{terms.Consent: "consent", terms.Object: "objection", terms.Abstain: "abstention"}

// vetoesBesideFaults names the vetoes in a summary whose last line gives only a fault as the cause.
func (p *page) vetoesBesideFaults(d *diagnosis) {
	for _, plan := range d.plans {
		if told := plan.told; told.Cause == account.Fault && told.VetoedBy != nil {
			sentence := p.words.handle(plan.ID) + " was vetoed by " + p.words.Amid(told.VetoedBy) + "."
			p.Para(text.Plain, "  ", "    ", d.run.filePrefix()+sentence)
		}
	}
}
