package wording

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

// This file words the answers that a vote lacks. Only of a party that tried nothing does a sentence
// say no more than that. Like [Words.Book], its exported methods are for Parley's own packages.

var MoveNouns = map[terms.Verb]string{"": "vote", terms.VerbConsent: "consent",
	terms.VerbObject: "objection", terms.VerbVeto: "veto", terms.VerbAbstain: "abstention",
	terms.VerbPropose: "proposal", terms.VerbAmend: "amendment", terms.VerbDo: "completion report",
	terms.VerbConfirm: "confirmation", terms.VerbExtend: "request for more time", terms.VerbPledge: "pledge",
	terms.VerbReport: "accusation", terms.VerbLift: "veto or objection withdrawal",
	terms.VerbDenounce: "denunciation", terms.VerbWithdraw: "withdrawal", terms.VerbSay: "statement",
	terms.VerbCall: "request to close the vote", terms.VerbUnpledge: "pledge withdrawal",
	terms.VerbLeave: "departure", terms.VerbReturn: "return",
	terms.VerbAdmit: "vote on an admission", terms.VerbExpel: "vote on an expulsion"}

var irregularPlurals = map[terms.Verb]string{
	terms.VerbVeto:     "vetoes",
	terms.VerbCall:     "requests to close the vote",
	terms.VerbUnpledge: "pledge withdrawals",
	terms.VerbExtend:   "requests for more time",
	terms.VerbLift:     "veto or objection withdrawals",
	terms.VerbAdmit:    "votes on an admission",
	terms.VerbExpel:    "votes on an expulsion",
}

// MoveNoun names a move briefly: "veto".
func MoveNoun(m *terms.Move) string { return cmp.Or(MoveNouns[m.Verb], "move") }

// MoveNounTo is like [MoveNoun], but names the version that an answer was given to, unless that is 0:
// "veto of version 1". Like [Words.Book], it is for Parley's own packages.
func MoveNounTo(m *terms.Move, version int) string { return MoveNoun(m) + toVersion(m, version) }

func toVersion(m *terms.Move, version int) string {
	preposition := cmp.Or(map[terms.Verb]string{terms.VerbVeto: "of", terms.VerbAbstain: "on"}[m.Verb], "to")
	return terse.Only(version > 0, fmt.Sprint(" ", preposition, " version ", version))
}

var saidNo = map[terms.Verb]string{terms.VerbVeto: "vetoed", terms.VerbObject: "objected to", terms.VerbAbstain: "abstained on"}

// Attempt writes as a clause why a vote has no answer of a party: "the rules refused its veto". It
// returns "" if the party has answered, or has tried nothing and was not hindered.
func (w Words) Attempt(a account.Answer) string { return w.attempt(a, []string{a.Capital}) }

// attempt is like [Words.Attempt], for some parties of which the same is true.
func (w Words) attempt(a account.Answer, who []string) string {
	if w.Omitted != nil { // the caller tells the attempts that a signature proves
		return ""
	}
	it, them := w.Pronouns(who)
	its := w.Its(who)
	owned := func(m *terms.Move) string {
		if len(who) > 1 {
			return its + " " + cmp.Or(irregularPlurals[m.Verb], MoveNoun(m)+"s")
		}
		return its + " " + MoveNoun(m)
	}
	switch a.Attempt() {
	case account.AttemptLost:
		if a.Fault.IsStale() {
			kept := w.Failures(a.Fault.By) + " " + FillIn(w.hindering(a.Fault), them)
			return fmt.Sprint(kept, ", so ", it, " voted on version ", a.Fault.OldVersion)
		}
		move := owned(&a.Fault.Move) + toVersion(&a.Fault.Move, a.Fault.OldVersion)
		return w.Failures(a.Fault.By) + " " + FillIn(w.didTo(a.Fault), move)
	case account.AttemptWithheld:
		return owned(&a.Withheld.Move) + " " + w.dependence(a.Withheld.Fate.Awaited)
	case account.AttemptHeldBack:
		return it + " had held back " + its + " consent"
	case account.AttemptRefused:
		refused := owned(&a.Refused.Move) + toVersion(&a.Refused.Move, a.OldVersion(a.Refused))
		refused += terse.Only(a.Early, " in an earlier stage")
		came := " came"
		if w.Book.KnowsOnlyRecord() { // the capital may have tried in time
			came = " reached the record"
		}
		refused += terse.Only(a.Late, came+" after the vote had closed, and")
		if len(who) > 1 {
			return refused + " were refused"
		}
		return refused + " was refused"
	case account.AttemptLifted:
		return it + " had lifted " + owned(&terms.Move{Verb: a.PastNo.Verb})
	case account.AttemptOtherStage:
		return it + " had " + positions[a.Earlier.Is].did + " in an earlier stage"
	case account.AttemptOtherText:
		if a.Undone > 0 {
			return fmt.Sprintf("%s had consented to version %d", it, a.Undone)
		}
		return fmt.Sprintf("%s had %s version %d", it, saidNo[a.PastNo.Verb], a.PastNo.Version)
	}
	switch {
	case a.IsMove() || a.Fault == nil || a.Fault.Is == account.Outage:
		return ""
	case a.Fault.Move.Verb != "":
		return w.Failures(a.Fault.By) + " " + FillIn(w.didTo(a.Fault), owned(&a.Fault.Move))
	case a.Is != account.KeptOut && !w.isPending(a.Fault) && a.Fault.Is != account.HeardLate: // nothing shows that it would have answered
		return w.Failures(a.Fault.By) + " left " + them + " no chance to vote"
	}
	return w.Failures(a.Fault.By) + " " + FillIn(w.hindering(a.Fault), them)
}

// attemptGroup is the parties of which [Words.Attempt] says the same.
type attemptGroup struct {
	first account.Answer
	who   []string
	why   string // the clause for all of them; "" for those that tried nothing
}

// byAttempt groups some of the answers, with the parties that tried nothing first.
func (w Words) byAttempt(answers []account.Answer, is func(account.Answer) bool) []attemptGroup {
	groups, index := []attemptGroup{{}}, map[string]int{"": 0}
	for _, a := range answers {
		if !is(a) {
			continue
		}
		key := w.attempt(a, nil)
		if _, has := index[key]; !has {
			index[key], groups = len(groups), append(groups, attemptGroup{first: a})
		}
		groups[index[key]].who = append(groups[index[key]].who, a.Capital)
	}
	for i := 1; i < len(groups); i++ {
		groups[i].why = w.attempt(groups[i].first, groups[i].who)
	}
	return slices.DeleteFunc(groups, func(g attemptGroup) bool { return g.who == nil })
}

// missing writes that the consent of some parties to a plan is missing, and what became of their attempts.
// It does not blame the capitals whose programs have failed.
func (w Words) missing(p *account.Plan, who, failed []string, end string) (lines []string) {
	undone, line := w.undone(p, who)
	if len(undone) > 0 {
		lines = append(lines, line)
	}
	var answers []account.Answer
	for _, id := range Without(who, undone) {
		answers = append(answers, *cmp.Or(p.Answer(id), &account.Answer{Capital: id, Is: account.None}))
	}
	return append(lines, w.NoConsent(answers, failed, end)...)
}

// NoConsent writes that the parties with these answers have not consented. The sentence about those
// that tried nothing has the given end.
func (w Words) NoConsent(answers []account.Answer, failed []string, end string) (lines []string) {
	isConditional := func(a account.Answer) bool { return a.Is == account.OnCondition }
	for _, g := range w.byAttempt(answers, func(a account.Answer) bool { return !isConditional(a) }) {
		if g.why != "" && g.first.Attempt() == account.AttemptOtherText && w.Book.KnowsOnlyRecord() { // a fault may have kept out a later answer
			lines = append(lines, "No vote from "+w.Amid(g.who)+" has been recorded for this version; earlier, "+g.why+".")
			continue
		}
		if g.why != "" {
			lines = append(lines, "No consent was counted for "+w.Amid(g.who)+": "+g.why+".")
			continue
		}
		var idle []string
		if !w.Book.KnowsOnlyRecord() {
			idle = Without(g.who, failed)
		}
		if len(idle) > 0 {
			lines = append(lines, w.Do(idle, "has", "have")+" not consented"+end)
		}
		if gone := account.Who(answers, func(a account.Answer) bool { return a.IsExpelled() && slices.Contains(idle, a.Capital) }); gone != nil {
			lines = append(lines, "The rule still counts "+w.Amid(gone)+", although expelled capitals cannot vote.")
		}
		if len(idle) < len(g.who) {
			lines = append(lines, "No consent from "+w.Amid(Without(g.who, idle))+" has been recorded.")
		}
	}
	if who := account.Who(answers, isConditional); who != nil {
		lines = append(lines, w.ListAll(who)+" consented on a condition that is not met.")
	}
	return lines
}

// undone returns those of the capitals that consented only to an earlier version of a plan, and a
// sentence that says so.
func (w Words) undone(p *account.Plan, capitals []string) (who []string, line string) {
	who = account.Who(p.Answers, func(a account.Answer) bool {
		return a.Attempt() == account.AttemptOtherText && a.Undone > 0 && slices.Contains(capitals, a.Capital)
	})
	if len(who) == 0 || p.Amendment == nil {
		return nil, ""
	}
	first := p.Answer(who[0]).Undone
	earlier := fmt.Sprint("version ", first)
	if slices.ContainsFunc(who, func(id string) bool { return p.Answer(id).Undone != first }) {
		earlier = "earlier versions"
	}
	return who, fmt.Sprintf("Consent from %s was recorded for %s, but not for version %d: %s amended the plan on %s.",
		w.ListAmid(who), earlier, p.View.Version, w.Amid(p.Amendment.Capitals), w.Since(p.Amendment.Time))
}

// SilenceLines says whose silence has counted as consent, and whose will.
func (w Words) SilenceLines(p *account.Plan) (lines []string) {
	hasRefused := func(id string) bool { a := p.Answer(id); return a != nil && a.Refused != nil }
	add := func(counts, when, yet string, groups []attemptGroup) {
		for _, g := range groups {
			line := counts + when + ": no vote from " + w.ListAmid(g.who) + " has been recorded" + yet
			switch {
			case w.Omitted != nil && slices.ContainsFunc(g.who, hasRefused): // the record has that answer, and the caller tells it
				line = counts + " for " + w.ListAmid(g.who) + when
			case g.why != "" && hadConsented(g.first): // after a colon, that consent would read as the cause
				line = counts + " for " + w.ListAmid(g.who) + when + "; " + g.why + ", but that does not count in this vote"
			case g.why != "":
				line = counts + " for " + w.ListAmid(g.who) + when + ": " + g.why + w.sameArticles(p.View, g.first)
			}
			lines = append(lines, line+".")
		}
	}
	for _, s := range p.Stages {
		add("Silence counted as consent", w.InStage(p.View.Procedure, s.Name), "", w.byAttempt(s.Answers, account.Answer.BySilence))
	}
	awaited := w.Book.Awaited(p)
	isAwaited := func(a account.Answer) bool { return slices.Contains(awaited, a.Capital) }
	add("Silence will count as consent", " at the deadline", " yet", w.byAttempt(p.Present().Answers, isAwaited))
	return lines
}

// hadConsented reports whether a party's attempt is a consent to an earlier version, or in an earlier stage.
func hadConsented(a account.Answer) bool {
	if a.Attempt() == account.AttemptOtherStage {
		return HasConsented(*a.Earlier)
	}
	return a.Attempt() == account.AttemptOtherText && a.Undone > 0
}

// sameArticles continues the clause about a no to an earlier version, if the present text is the same.
func (w Words) sameArticles(v *terms.PlanView, a account.Answer) string {
	texts := w.Texts[v.ID]
	if a.Attempt() != account.AttemptOtherText || a.Undone > 0 || a.PastNo.Version > len(texts) {
		return ""
	}
	then := texts[a.PastNo.Version-1]
	isGone := func(x terms.Setting) bool {
		y := settingOf(v.Terms, x.Term)
		return y == nil || !y.Value.Equal(x.Value)
	}
	return terse.Only(len(then) == len(v.Terms) && !slices.ContainsFunc(then, isGone), ", which has the same terms")
}
