package wording

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

func TestsAdoptedText(c terms.Condition) bool { return c.Test != nil && c.To == "" }

// VetoHolders returns the capitals that the clauses of a rule name for a veto.
func VetoHolders(rule *terms.Rule) (all []string) {
	for _, clause := range rule.Rules {
		if rule.Kind == terms.RuleAll && clause.Kind == terms.RuleNoObjectionFrom {
			all = append(all, clause.Capitals...)
		}
	}
	return all
}

// This file words vetoes, and the answers that have ceased to count. Like [Words.Book], its exported methods are
// for Parley's own packages.

// VetoedBy continues the state of a rejected plan that a veto has stopped: ": VETOED by South".
// It is no part of [Words.state], because JSON and the last line of a run keep the stored outcome.
func (w Words) VetoedBy(p *account.Plan) string { return w.vetoedBy(p.View.Outcome, p.VetoedBy) }

// VetoedAt is like [Words.VetoedBy], for the event that decides a plan.
func (w Words) VetoedAt(e *terms.Event) string {
	return w.vetoedBy(terms.Outcome(e.Detail), w.Book.VetoedBy(e))
}

func (w Words) vetoedBy(stored terms.Outcome, capitals []string) string {
	if stored != terms.Rejected || capitals == nil {
		return ""
	}
	return ": VETOED by " + w.Amid(capitals)
}

// Blockers says who stands in the way of a plan, without their reasons, in one sentence for each kind of answer.
func (w Words) Blockers(p *account.Plan) []string {
	return terse.Each(w.blockingGroups(p), func(g positionGroup) string { return w.ListAll(g.capitals) + " " + g.did + "." })
}

// MainBlockers is like [Words.Blockers], for a headline. If some capitals have refused, it leaves out the others.
// The caller words each group.
func (w Words) MainBlockers(p *account.Plan, word func(capitals []string, did string) string) []string {
	groups := w.blockingGroups(p)
	if refusing := terse.Filter(groups, func(g positionGroup) bool { return g.refuses }); len(refusing) > 0 {
		groups = refusing
	} else if p.View.Outcome == terms.Open || p.NeededNoMoreAnswers() { // those without a vote have stopped nothing
		groups = terse.Filter(groups, func(g positionGroup) bool { return g.position == Left || g.position == Expelled })
	}
	return terse.Each(groups, func(g positionGroup) string {
		if p.Answer(g.capitals[0]).Attempt() == account.AttemptOtherText && !g.refuses { // that answer has not decided
			g.did = fmt.Sprint(w.positionOf(account.Answer{Is: account.None}).did, " on version ", p.View.Version)
		}
		return word(g.capitals, g.did)
	})
}

func (w Words) blockingGroups(p *account.Plan) []positionGroup {
	answers := p.Present().Answers
	return w.groupsOf(terse.Filter(answers, func(a account.Answer) bool { return p.IsBlockedBy(a.Capital) }))
}

func (w Words) hasNoVeto(who []string) string {
	return w.Do(who, "has", "have") + " no veto under this rule"
}

func IsEndedBy(a account.Answer, verb terms.Verb) bool { return a.Ended != nil && a.Ended.By == verb }

// isEndedByDeparture leaves out an expelled capital's veto, which has its own sentence.
func isEndedByDeparture(a account.Answer) bool {
	return IsEndedBy(a, terms.VerbLeave) || IsEndedBy(a, terms.VerbExpel) && a.Ended.Verb == terms.VerbConsent
}

// departures says whose answers have ended because they left the talks or were expelled. If the plan is not adopted, it also
// names the other voters that have left.
func (w Words) departures(p *account.Plan) (lines []string) {
	var others []string
	for _, a := range p.Answers {
		if isEndedByDeparture(a) {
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
	if IsEndedBy(a, terms.VerbExpel) {
		return w.Name(a.Capital) + " was expelled, which cancelled " + w.EndedAnswer(a.Ended, v) + "."
	}
	return w.Name(a.Capital) + " left the talks, which cleared " + w.EndedAnswer(a.Ended, v) + "."
}

// EndedAnswer writes "its consent", with the version if that is not the last one.
func (w Words) EndedAnswer(x *account.EndedAnswer, v *terms.PlanView) string {
	m := &terms.Move{Verb: x.Verb}
	return w.Its([]string{x.Capital}) + " " + MoveNoun(m) + terse.Only(x.Version < v.Version, toVersion(m, x.Version))
}

// whyAdopted names the noes that the adoption of a plan did not count, and the departures that it needed.
func (w Words) whyAdopted(p *account.Plan) (lines []string) {
	if w.Omitted != nil { // the caller tells the attempts that a signature proves
		return nil
	}
	for _, capital := range w.Book.NeededDepartures(p) {
		lines = append(lines, w.departure(*p.Answer(capital), p.View))
	}
	return append(lines, w.overriddenNoes(p)...)
}

// overriddenNoes names the objections that an amendment has ended, and the vetoes of capitals that have none.
func (w Words) overriddenNoes(p *account.Plan) (lines []string) {
	for _, a := range p.Answers {
		if IsEndedBy(a, terms.VerbAmend) && !a.BySilence() { // the line about its silence has the objection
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
		they, _ := w.Pronouns(who)
		lacksVeto = w.ListAll(who) + " had no veto when " + they + " tried to use one"
	}
	lines := []string{lacksVeto + ", so " + w.Its(who) + " veto" + terse.Only(len(who) > 1, "es") + " did not count as a no vote."}
	for _, id := range who {
		if a := p.Answer(id); a.IsMove() && a.Counts != terms.Absent {
			lines = append(lines, w.Whose(id)+" earlier "+countedNouns[a.Counts]+" still counts.")
		}
	}
	return lines
}

var countedNouns = map[terms.Position]string{terms.Consent: "consent", terms.Object: "objection", terms.Abstain: "abstention"}
