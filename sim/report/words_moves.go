package report

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/core/bargain"
	"github.com/parley-sim/parley/sim/report/text"
)

// phrase has the words for a verb: for one capital, for several capitals, and as a noun. %s stands
// for what the move is about: see [Words.subject].
type phrase struct{ one, many, noun string }

// phrases has the phrase of each verb except charter, clock and history: [Words.Move] has the
// sentences for these.
var phrases = map[terms.Verb]phrase{
	"":                 {noun: "move on %s"}, // a move that was never recorded, in the version for another party
	terms.VerbPropose:  {"proposes %s", "propose %s", "proposal of %s"},
	terms.VerbAmend:    {"amends %s", "amend %s", "amendment to %s"},
	terms.VerbConsent:  {"consents to %s", "consent to %s", "consent to %s"},
	terms.VerbObject:   {"objects to %s", "object to %s", "objection to %s"},
	terms.VerbAbstain:  {"abstains on %s", "abstain on %s", "abstention on %s"},
	terms.VerbVeto:     {"vetoes %s", "veto %s", "veto of %s"},
	terms.VerbLift:     {"lifts its veto or objection to %s", "lift their vetoes or objections to %s", "withdrawal of a veto or objection to %s"},
	terms.VerbCall:     {"closes the vote on %s", "close the vote on %s", "request to close the vote on %s"},
	terms.VerbWithdraw: {"withdraws %s", "withdraw %s", "withdrawal of %s"},
	terms.VerbPledge:   {"pledges %s", "pledge %s", "pledge of %s"},
	terms.VerbUnpledge: {"withdraws its pledge of %s", "withdraw their pledges of %s", "pledge withdrawal (%s)"},
	terms.VerbLeave:    {"leaves the talks", "leave the talks", "departure from the talks"},
	terms.VerbReturn:   {"returns to the talks", "return to the talks", "return to the talks"},
	terms.VerbReport:   {"reports a violation of %s", "report a violation of %s", "violation report on %s"},
	terms.VerbDenounce: {"denounces %s", "denounce %s", "denunciation of %s"},
	terms.VerbExtend:   {"wants to extend %s", "want to extend %s", "request to extend %s"},
	terms.VerbDo:       {"says that %s is done", "say that %s is done", "statement that %s is done"},
	terms.VerbConfirm:  {"confirms that %s is done", "confirm that %s is done", "confirmation of %s"},
	terms.VerbSay:      {"says", "say", "statement"},
	terms.VerbAdmit:    {"agrees to admit %s", "agree to admit %s", "agreement to admit %s"},
	terms.VerbExpel:    {"agrees to expel %s", "agree to expel %s", "agreement to expel %s"},
	terms.VerbRekey:    {"changes its signing key", "change their signing keys", "signing key change"},
}

// fillIn replaces %s in a phrase by the subject.
func fillIn(format, subject string) string {
	return strings.TrimSpace(strings.Replace(format, "%s", subject, 1))
}

// phraseFor returns the phrase for a move. Some verbs mean something else if the move is about a
// step, a reported violation or an adopted plan.
func phraseFor(m *terms.Move, adopted bool) phrase {
	p := phrases[m.Verb]
	switch {
	case m.Verb == terms.VerbConfirm && m.Step == "":
		p.one, p.many = "confirms the accusation %s", "confirm the accusation %s"
	case m.Verb == terms.VerbExtend && m.Step != "":
		p = phrase{"wants to move the deadline for %s", "want to move the deadline for %s", "request to move the deadline for %s"}
	case m.Verb == terms.VerbObject && m.Step != "":
		p.one, p.many = "says that %s is not done", "say that %s is not done"
	case m.Verb == terms.VerbObject && m.Incident != "":
		p.one, p.many = "rejects the accusation %s", "reject the accusation %s"
	case (m.Verb == terms.VerbObject || m.Verb == terms.VerbVeto) && adopted:
		const tooLate = " (the vote has closed, and the plan stays adopted; this move only counts as a vote against an extension)"
		p.one, p.many = p.one+tooLate, p.many+tooLate
	case m.Verb == terms.VerbConsent && adopted:
		p.one, p.many = "joins %s later", "join %s later"
	}
	return p
}

// subject names what a move is about: a plan, a step, a reported violation, a capital or a term.
// The function plan names a plan.
func (w Words) subject(m *terms.Move, plan func(id string) string) string {
	switch {
	case m.Step != "":
		return w.Step(m.Step)
	case m.Incident != "" && m.Verb != terms.VerbReport:
		return text.Quoted(m.Incident)
	case m.Plan != "":
		return plan(m.Plan)
	case m.Verb == terms.VerbAdmit && m.Admit != nil:
		return text.OneLine(cmp.Or(m.Admit.Name, m.Admit.ID))
	case m.Verb == terms.VerbExpel:
		return w.Name(m.Against)
	case m.Term != "":
		return w.Terms([]string{m.Term})
	}
	return ""
}

// noun names a move: "consent to truce".
func (w Words) noun(m *terms.Move, plan func(id string) string) string {
	return fillIn(phraseFor(m, false).noun, w.subject(m, plan))
}

// ownedMove names a move with its capital: "Kyiv's consent to truce".
func (w Words) ownedMove(m *terms.Move) string { return w.Whose(m.Capital) + " " + w.noun(m, w.Plan) }

// Whose returns the possessive form of a capital's name: "Kyiv's", "Rebels'".
func (w Words) Whose(id string) string { return possessive(w.Name(id)) }

func possessive(name string) string {
	if isPlural(name) && strings.HasSuffix(name, "s") {
		return name + "'"
	}
	return name + "'s"
}

// Moves writes that capitals made the same move, without a full stop. The parameter "adopted" says
// whether the move's plan was already adopted.
func (w Words) Moves(capitals []string, m *terms.Move, adopted bool) string {
	return w.moveSentence(capitals, m, adopted, w.Plan)
}

func (w Words) moveSentence(capitals []string, m *terms.Move, adopted bool, plan func(id string) string) string {
	g := w.Grounds(m)
	if g != nil && m.Verb == terms.VerbSay {
		return w.do(capitals, "holds", "hold") + " back " + w.its(capitals) +
			" consent to " + plan(g.Plan) + w.because(capitals, m, g)
	}
	if bargain.IsImpasse(m) {
		return w.impasse(capitals[0], m.Citing)
	}
	form, who := phraseFor(m, adopted).one, w.List(capitals)
	if w.are(capitals) == "are" {
		form = phraseFor(m, adopted).many
	}
	if len(capitals) == 1 && w.denies(capitals[0], m) {
		return w.do(capitals, "denies", "deny") + " the accusation " + text.Quoted(m.Incident) + w.because(capitals, m, g)
	}
	if m.Verb == terms.VerbObject || m.Verb == terms.VerbVeto || m.Verb == terms.VerbDenounce {
		who = w.ListAll(capitals)
	}
	line := who + " " + fillIn(form, w.subject(m, plan))
	if m.Verb == terms.VerbPropose && m.Draft != nil && m.Draft.Title != "" && w.usesIDs() {
		line += ", " + text.Quoted(m.Draft.Title)
	}
	return line + w.particulars(m) + w.because(capitals, m, g)
}

// denies reports whether a capital's move objects to an accusation against itself.
func (w Words) denies(capital string, m *terms.Move) bool {
	return m.Verb == terms.VerbObject && w.accused[accusation{m.Incident, capital}] && cmp.Or(m.Against, capital) == capital
}

// particulars continues the verb of a move and its subject with the rest, but for its reasons.
func (w Words) particulars(m *terms.Move) (line string) {
	if m.Verb == terms.VerbPledge && m.Value != nil && m.Value.Kind != terms.KindFlag {
		line += ": " + w.Value(m.Term, *m.Value)
	}
	if m.Against != "" && m.Verb != terms.VerbExpel {
		line += " by " + w.nameAmid(m.Against)
	}
	if len(m.Of) > 0 {
		line += " (" + w.Terms(m.Of) + ")"
	}
	if m.For > 0 {
		line += " by " + Span(m.For)
	}
	if m.Until != 0 && m.Step != "" {
		line += " to " + w.until(m.Until)
	} else if m.Until != 0 {
		line += " until " + w.until(m.Until)
	}
	if m.Verb == terms.VerbReport && m.Incident != "" {
		line += ": " + text.Quoted(m.Incident)
	}
	if m.If != nil {
		line += ", if " + w.Condition(*m.If)
	}
	return line
}

// refused writes that a move was refused, and why. The parameter "origin" is "" or the
// result of [Timeline.origin], such as " (by its policy)".
func (w Words) refused(m *terms.Move, origin string, why *terms.Result) string {
	reason := sentence(w.refusalOf(m, why))
	if f := why.Facts; f == nil || len(f.Parts) == 0 || f.Parts[0].Plan == "" { // the id of a plan keeps its spelling
		reason = text.UpperFirst(reason)
	}
	if m.Verb == terms.VerbObject && m.Step != "" && why.Code == terms.RefusedNotAllowed {
		reason += " To put the complaint on record, use the “report” move."
	}
	return text.OneLine(fmt.Sprintf("Refused: %s%s. %s", w.ownedMove(m), origin, reason))
}

// Move describes a move of the record in words. The parameter "adopted" says whether the move's
// plan is adopted after the move.
func (w Words) Move(e *terms.Entry, adopted bool) string {
	m := &e.Move
	switch {
	case m.Verb == terms.VerbCharter && m.Charter != nil:
		return fmt.Sprintf("Cluster %s is created with %s.", text.OneLine(m.Charter.Conference),
			text.Count(len(m.Charter.Capitals), "capital"))
	case m.Verb == terms.VerbCharter:
		return "The cluster is created."
	case m.Verb == terms.VerbHistory && m.Text == "": // after an upgrade; nothing was restored
		return fmt.Sprintf("The record continues under a new history id, %s.", text.OneLine(m.History))
	case m.Verb == terms.VerbHistory:
		return sentence(fmt.Sprintf("The restored record continues under a new history id, %s. %s", m.History, m.Text))
	case m.Verb == terms.VerbClock && len(e.Result.Events) == 0: // as after a skip
		return "The clock advances."
	case m.Verb == terms.VerbClock:
		return "A deadline has passed."
	case e.Result.Refused:
		return w.refused(m, "", &e.Result)
	}
	decides := slices.ContainsFunc(e.Result.Events, func(x terms.Event) bool { return x.Kind == terms.EventDecided && x.Plan == m.Plan && x.Time >= m.Time })
	return sentence(w.Moves([]string{m.Capital}, m, adopted && !decides))
}

// origin writes how a move was made and recorded: " (by its policy) (forwarded by Paris)". If the
// move was recorded or refused some time after it was made, origin also says when it was made. The
// first parameter lists the capitals that made the move. If t.noMachines is true, origin writes
// only whether a policy or a program made the move.
func (t *Timeline) origin(who []string, it *sim.Item) string {
	m, s := it.Move, t.automatic(who, it.Move)
	if t.noMachines {
		return s
	}
	if made := m.Fate.Made; m.Fate.Stalled && made < it.At {
		if m.Unseen {
			s += " (after waiting " + Span(it.At.Sub(made)) + " for the plan to arrive)"
		} else {
			s += fmt.Sprintf(" (made on %s, %s %s later)", t.When(made), m.Outcome, Span(it.At.Sub(made)))
		}
	}
	if it.CommittedAt != 0 {
		s += " (not committed until " + t.When(it.CommittedAt) + "; the log entry shows when it was sent)"
	}
	return s + t.forwarded(m)
}

func (w Words) forwarded(m *sim.Played) string {
	return only(len(m.Via) > 0, " (forwarded by "+text.Join(w.names(m.Via), "and")+")")
}

// automatic says so if a policy or a program has made the move of some capitals.
func (t *Timeline) automatic(who []string, m *sim.Played) string {
	if !t.programs[m.Capital] {
		return only(m.Policy, " (automatic)")
	}
	one, many := "its program", "their programs"
	if t.are(who) == "are" {
		one = many
	}
	return only(m.Policy, " (by "+one+")")
}

// plural matches the last word of a plural name, such as "The rebels". If the word begins with an
// upper-case letter, it must be in this list, since "Athens" also ends in s.
var plural = regexp.MustCompile("^([a-z].*[^su]s|Fighters|Forces|Guarantors|Insurgents|Mediators|Militias|Monitors|Observers|Parties|" +
	"Rebels|Separatists|Voters)$")

// isPlural reports whether a verb after the name is in the plural: "The rebels consent", but
// "Athens consents" and "The United Nations consents".
func isPlural(name string) bool {
	for _, after := range []string{" of ", " in ", " on ", " for "} {
		name, _, _ = strings.Cut(name, after)
	}
	return plural.MatchString(name[strings.LastIndex(name, " ")+1:])
}

// are returns "are" if a verb after these capitals is in the plural, and otherwise "is".
func (w Words) are(capitals []string) string {
	if len(capitals) > 1 || len(capitals) == 1 && isPlural(w.Name(capitals[0])) {
		return "are"
	}
	return "is"
}

// its returns "their" if a verb after these capitals is in the plural, and otherwise "its".
func (w Words) its(capitals []string) string {
	if w.are(capitals) == "are" {
		return "their"
	}
	return "its"
}

// This section words the answers that a vote lacks. Only of a party that tried nothing does a sentence
// say no more than that. Like [Words.Book], its exported methods are for Parley's own packages.

var moveNouns = map[terms.Verb]string{"": "vote", terms.VerbConsent: "consent",
	terms.VerbObject: "objection", terms.VerbVeto: "veto", terms.VerbAbstain: "abstention",
	terms.VerbPropose: "proposal", terms.VerbAmend: "amendment", terms.VerbDo: "completion report",
	terms.VerbConfirm: "confirmation", terms.VerbExtend: "request for more time", terms.VerbPledge: "pledge",
	terms.VerbReport: "accusation", terms.VerbLift: "veto or objection withdrawal",
	terms.VerbDenounce: "denunciation", terms.VerbWithdraw: "withdrawal", terms.VerbSay: "statement",
	terms.VerbCall: "request to close the vote", terms.VerbUnpledge: "pledge withdrawal",
	terms.VerbLeave: "departure", terms.VerbReturn: "return"}

var irregularPlurals = map[terms.Verb]string{
	terms.VerbVeto:     "vetoes",
	terms.VerbCall:     "requests to close the vote",
	terms.VerbUnpledge: "pledge withdrawals",
	terms.VerbExtend:   "requests for more time",
	terms.VerbLift:     "veto or objection withdrawals",
}

// MoveNoun names a move briefly: "veto".
func MoveNoun(m *terms.Move) string { return cmp.Or(moveNouns[m.Verb], "move") }

// MoveNounTo is like [MoveNoun], but names the version that an answer was given to, unless that is 0:
// "veto of version 1". Like [Words.Book], it is for Parley's own packages.
func MoveNounTo(m *terms.Move, version int) string { return MoveNoun(m) + toVersion(m, version) }

func toVersion(m *terms.Move, version int) string {
	preposition := cmp.Or(map[terms.Verb]string{terms.VerbVeto: "of", terms.VerbAbstain: "on"}[m.Verb], "to")
	return only(version > 0, fmt.Sprint(" ", preposition, " version ", version))
}

var saidNo = map[terms.Verb]string{terms.VerbVeto: "vetoed", terms.VerbObject: "objected to", terms.VerbAbstain: "abstained on"}

// Attempt writes as a clause why a vote has no answer of a party: "the rules refused its veto". It
// returns "" if the party has answered, or has tried nothing and was not hindered.
func (w Words) Attempt(a account.Answer) string { return w.attempt(a, []string{a.Capital}) }

// attempt is like [Words.Attempt], for some parties of which the same is true.
func (w Words) attempt(a account.Answer, who []string) string {
	if w.omitted != nil { // the caller tells the attempts that a signature proves
		return ""
	}
	it, them, its := "it", "it", w.its(who)
	if its == "their" {
		it, them = "they", "them"
	}
	owned := func(m *terms.Move) string {
		if len(who) > 1 {
			return its + " " + cmp.Or(irregularPlurals[m.Verb], MoveNoun(m)+"s")
		}
		return its + " " + MoveNoun(m)
	}
	switch a.Attempt() {
	case account.AttemptLost:
		if a.Fault.IsStale() {
			kept := w.Failures(a.Fault.By) + " " + fillIn(w.hindering(a.Fault), them)
			return fmt.Sprint(kept, ", so ", it, " voted on version ", a.Fault.OldVersion)
		}
		move := owned(&a.Fault.Move) + toVersion(&a.Fault.Move, a.Fault.OldVersion)
		return w.Failures(a.Fault.By) + " " + fillIn(w.didTo(a.Fault), move)
	case account.AttemptWithheld:
		return owned(&a.Withheld.Move) + " " + w.dependence(a.Withheld.Fate.Awaited)
	case account.AttemptHeldBack:
		return it + " had held back " + its + " consent"
	case account.AttemptRefused:
		refused := owned(&a.Refused.Move) + toVersion(&a.Refused.Move, a.OldVersion(a.Refused))
		refused += only(a.Early, " in an earlier stage")
		refused += only(a.Late, " came after the vote had closed, and")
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
		return w.Failures(a.Fault.By) + " " + fillIn(w.didTo(a.Fault), owned(&a.Fault.Move))
	case a.Is != account.KeptOut && !w.isPending(a.Fault) && a.Fault.Is != account.HeardLate: // nothing shows that it would have answered
		return w.Failures(a.Fault.By) + " may have affected " + them
	}
	return w.Failures(a.Fault.By) + " " + fillIn(w.hindering(a.Fault), them)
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

// Missing writes that the consent of some parties to a plan is missing, and what became of their attempts.
func (w Words) Missing(p *account.Plan, capitals []string) []string {
	return w.missing(p, capitals, nil, ".")
}

// missing is like [Words.Missing]. It does not blame the capitals whose programs have failed.
func (w Words) missing(p *account.Plan, who, failed []string, end string) (lines []string) {
	undone, line := w.undone(p, who)
	if len(undone) > 0 {
		lines = append(lines, line)
	}
	var answers []account.Answer
	for _, id := range without(who, undone) {
		answers = append(answers, *cmp.Or(p.Answer(id), &account.Answer{Capital: id, Is: account.None}))
	}
	return append(lines, w.noConsent(answers, failed, end)...)
}

// noConsent writes that the parties with these answers have not consented. The sentence about those
// that tried nothing has the given end.
func (w Words) noConsent(answers []account.Answer, failed []string, end string) (lines []string) {
	isConditional := func(a account.Answer) bool { return a.Is == account.OnCondition }
	for _, g := range w.byAttempt(answers, func(a account.Answer) bool { return !isConditional(a) }) {
		if g.why != "" && g.first.Attempt() == account.AttemptOtherText && w.book.KnowsOnlyRecord() { // a fault may have kept out a later answer
			lines = append(lines, "No vote from "+w.Amid(g.who)+" has been recorded for this version; earlier, "+g.why+".")
			continue
		}
		if g.why != "" {
			lines = append(lines, "No consent was counted for "+w.Amid(g.who)+": "+g.why+".")
			continue
		}
		var idle []string
		if !w.book.KnowsOnlyRecord() {
			idle = without(g.who, failed)
		}
		if len(idle) > 0 {
			lines = append(lines, w.do(idle, "has", "have")+" not consented"+end)
		}
		if len(idle) < len(g.who) {
			lines = append(lines, "No consent from "+w.Amid(without(g.who, idle))+" has been recorded.")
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
		w.listAmid(who), earlier, p.View.Version, w.Amid(p.Amendment.Capitals), w.since(p.Amendment.Time))
}

// silenceLines says whose silence has counted as consent, and whose will.
func (w Words) silenceLines(p *account.Plan) (lines []Line) {
	hasRefused := func(id string) bool { a := p.Answer(id); return a != nil && a.Refused != nil }
	add := func(counts, when, yet string, groups []attemptGroup) {
		for _, g := range groups {
			line := counts + when + ": no vote from " + w.listAmid(g.who) + " has been recorded" + yet
			switch {
			case w.omitted != nil && slices.ContainsFunc(g.who, hasRefused): // the record has that answer, and the caller tells it
				line = counts + " for " + w.listAmid(g.who) + when
			case g.why != "":
				line = counts + " for " + w.listAmid(g.who) + when + ": " + g.why + w.sameArticles(p.View, g.first)
			}
			lines = append(lines, Line{Text: line + ".", Kind: AboutSilence})
		}
	}
	for _, s := range p.Stages {
		add("Silence counted as consent", w.stage(p.View.Procedure, s.Name), "", w.byAttempt(s.Answers, account.Answer.BySilence))
	}
	awaited := w.book.Awaited(p)
	isAwaited := func(a account.Answer) bool { return slices.Contains(awaited, a.Capital) }
	add("Silence will count as consent", " at the deadline", " yet", w.byAttempt(p.Present().Answers, isAwaited))
	return lines
}

// sameArticles continues the clause about a no to an earlier version, if the present text is the same.
func (w Words) sameArticles(v *terms.PlanView, a account.Answer) string {
	texts := w.texts[v.ID]
	if a.Attempt() != account.AttemptOtherText || a.Undone > 0 || a.PastNo.Version > len(texts) {
		return ""
	}
	then := texts[a.PastNo.Version-1]
	isGone := func(x terms.Setting) bool {
		y := settingOf(v.Terms, x.Term)
		return y == nil || !y.Value.Equal(x.Value)
	}
	return only(len(then) == len(v.Terms) && !slices.ContainsFunc(then, isGone), ", which has the same terms")
}

// This section words the fates of moves that had to wait.

const howNotToWait = "to run the step on schedule with the node's current version of the plan, add \"waits:\u00a0false\""

// awaitedMove names what a step waits for: "Hill's amendment (talks.yaml:10)".
func (w Words) awaitedMove(a *sim.Awaited) string {
	if a != nil && a.Verb == "" && a.Stage != "" {
		return "stage " + text.Quoted(a.Stage)
	}
	if a == nil || a.Verb == "" {
		return "the plan to reach the same point as in the fault-free run"
	}
	move := w.WhoseAmid(a.Capital) + " " + MoveNoun(&terms.Move{Verb: a.Verb})
	return only(a.OtherText, "the version created by ") + move + w.inFile(a.Pos)
}

// forReplacedText says, without a subject, which past version an answer was for. It returns "" for any other move.
func forReplacedText(a *sim.Awaited) string {
	if a == nil || a.ForVersion == 0 {
		return ""
	}
	return fmt.Sprintf("was for version %d, which was replaced", a.ForVersion)
}

// whyHeld says, without a subject, why the script holds a step. The verb is "waits" or "waited".
func (w Words) whyHeld(verb string, a *sim.Awaited) string {
	return cmp.Or(forReplacedText(a), verb+" for "+w.awaitedMove(a))
}

// inVain writes as a clause why a withheld move does not count.
func (w Words) inVain(a *sim.Awaited) string {
	return "it " + w.dependence(a)
}

// dependence says, without a subject, what a withheld move lacked.
func (w Words) dependence(a *sim.Awaited) string {
	if a == nil || a.Verb == "" && a.Stage == "" {
		return "depended on the plan reaching the same point as in the fault-free run"
	}
	return cmp.Or(forReplacedText(a), "depended on "+w.awaitedMove(a))
}

// missedStage says why a move is refused, if the stage that asked it has passed meanwhile. The rules only see
// that the next one does not ask it.
func missedStage(f *sim.Fate) string {
	hasPassed := slices.ContainsFunc(f.Missed, func(e terms.Event) bool { return e.Kind == terms.EventStagePassed })
	return only(hasPassed && f.Code == terms.RefusedNotAllowed, "voting in its stage has closed")
}

// waited says how long a move had to wait, and why. It returns "" if no scenario time passed.
func (w Words) waited(x *sim.Wait) string {
	f, move := x.Fate, w.ownedMove(moveOf(x))
	switch {
	case f.Is == sim.FateNotMade:
		return fmt.Sprintf("%s was scheduled for %s, but never happened because it %s.", move, w.When(f.Due), w.whyHeld("waited", f.Awaited))
	case f.Due < f.Made && !f.Stalled && forReplacedText(f.Awaited) != "":
		return fmt.Sprintf("%s waited %s: it %s.", move, Span(f.Made.Sub(f.Due)), forReplacedText(f.Awaited))
	case f.Due < f.Made && !f.Stalled:
		return fmt.Sprintf("%s waited %s for %s.", move, Span(f.Made.Sub(f.Due)), w.awaitedMove(f.Awaited))
	}
	result, why := "recorded", text.OneLine(x.Why)
	if f.Code != "" {
		result = "refused"
	}
	if later := w.book.LaterFailures(x); len(later) > 0 {
		why = why + ", and then " + w.Failures(later) + " delayed it further"
	}
	switch delay := x.Until.Sub(f.Made); {
	case !x.Ended:
		return fmt.Sprintf("%s, made on %s, was never recorded: %s.", move, w.When(f.Made), why) +
			only(f.Is == sim.FateUnknown, " The last attempt could still be committed.")
	case delay > 0 && f.Code != "":
		return fmt.Sprintf("%s was delayed by %s: %s. It was then refused.", move, Span(delay), why)
	case delay > 0:
		return fmt.Sprintf("%s was recorded after a delay of %s: %s.", move, Span(delay), why)
	case x.Answered == 0:
		return fmt.Sprintf("%s was %s immediately, but %s never found out: %s.", move, result, w.Name(x.Capital), why)
	case x.Answered > x.Since:
		after := Span(x.Answered.Sub(x.Since))
		return fmt.Sprintf("%s was %s immediately, but %s only found out %s later: %s.", move, result, w.Name(x.Capital), after, why)
	}
	return ""
}

// jsonFate is the JSON of a fate. It has the line of the file in place of a position.
type jsonFate struct {
	*sim.Fate
	Awaited *jsonAwaited `json:"awaited,omitempty"`
	KeptOut bool         `json:"kept_out,omitempty"`
}

// jsonAwaited is the JSON of what a step has waited for. It has for_version if the step was a vote on a version
// that was replaced: a consent waits for a delayed version 2, but version 3 is committed before the consent is.
type jsonAwaited struct {
	sim.Awaited
	Line int `json:"line,omitempty"`
}

type jsonWait struct {
	sim.Wait
	Fate *jsonFate `json:"fate,omitempty"`
}

func (r *Run) fateObject(f *sim.Fate) *jsonFate {
	o := &jsonFate{Fate: f, KeptOut: f.IsKeptOut()}
	if a := f.Awaited; a != nil {
		o.Awaited = &jsonAwaited{*a, r.Scenario.LineInFile(a.Pos.Line)}
		o.Awaited.Pos = scenarios.Position{}
	}
	return o
}

func (r *Run) waitObjects() []jsonWait {
	all := []jsonWait{}
	for _, x := range r.Report.Waits {
		all = append(all, jsonWait{x, r.fateObject(x.Fate)})
	}
	return all
}
