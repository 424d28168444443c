package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/core/veto"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/text"
)

// This section words the answers in the account of a plan.

// position is the words for one kind of answer.
type position struct {
	noun, did string // "object", "objected"
	refuses   bool
}

var (
	holdsBack = position{"consent held back", "held back consent", true}
	left      = position{"left the talks", "had left the talks", false}
	expelled  = position{"expelled", "had been expelled", false}

	positions = map[account.Kind]position{
		account.Consented:   {"consent", "consented", false},
		account.Silent:      {"silent, counted as consent", "", false},
		account.Vetoed:      {"veto", "vetoed", true},
		account.Objected:    {"object", "objected", true},
		account.Abstained:   {"abstain", "abstained", false},
		account.OnCondition: {"consent with an unmet condition", "set a condition that was not met", false},
		account.None:        {"not voted", "did not vote", false},
		account.KeptOut:     {"vote missing because of a fault", "had no vote recorded because of a fault", false},
	}

	unrecorded = position{"no vote recorded", "had no vote recorded", false}

	// inOrderOfTally has the positions in the order in which they are listed. Attempts come after them.
	inOrderOfTally = []position{positions[account.Consented], positions[account.Silent], positions[account.Vetoed], positions[account.Objected],
		positions[account.Abstained], holdsBack, positions[account.OnCondition], left, expelled, positions[account.None], unrecorded, positions[account.KeptOut]}
)

func (w Words) positionOf(a account.Answer) position {
	hasTried := a.Attempt() != account.NoAttempt && w.omitted == nil
	switch {
	case a.Attempt() == account.AttemptLost && a.Fault.IsStale():
		return attempted(a)
	case a.IsMove() || a.Is == account.KeptOut:
	case a.Is == account.Silent && hasTried:
		return position{noun: attempted(a).noun + ", silence counted as consent"}
	case a.Is == account.Silent:
	case a.HeldBack != nil:
		return holdsBack
	case a.Away == account.Left:
		return left
	case a.Away == account.Expelled:
		return expelled
	case hasTried:
		return attempted(a)
	case a.Fault != nil && w.isPending(a.Fault) && a.Fault.Is != account.HeardLate && a.Fault.Is != account.Outage:
		return position{noun: "not voted yet, affected by a fault", did: "has not voted yet and is affected by a fault"}
	case w.book.KnowsOnlyRecord():
		return unrecorded
	}
	return positions[a.Is]
}

// attempted returns the position of a party whose attempt to answer does not count.
func attempted(a account.Answer) position {
	both := func(words string) position { return position{noun: words, did: words} }
	switch a.Attempt() {
	case account.AttemptLost:
		old := a.Fault.OldVersion
		if a.Fault.IsStale() {
			return both(fmt.Sprint("voted on version ", old, " because of a fault"))
		}
		did := "voted" + only(old > 0, fmt.Sprint(" on version ", old)) + ", but a fault delayed the " + MoveNoun(&a.Fault.Move)
		return position{noun: MoveNounTo(&a.Fault.Move, old) + " held up by a fault", did: did}
	case account.AttemptWithheld:
		noun := MoveNoun(&a.Withheld.Move)
		return position{noun: noun + " meant for a different version or stage",
			did: "meant to " + string(a.Withheld.Verb) + ", but for a different version or stage"}
	case account.AttemptHeldBack:
		return holdsBack
	case account.AttemptRefused:
		m, old := &a.Refused.Move, a.OldVersion(a.Refused)
		tried := "tried to " + string(m.Verb) + only(old > 0, fmt.Sprint(" on version ", old))
		if a.Late {
			return position{noun: MoveNounTo(m, old) + " too late", did: tried + " after the vote had closed"}
		}
		return position{noun: MoveNounTo(m, old) + " refused", did: tried + ", but the move was refused"}
	case account.AttemptLifted:
		return position{noun: moveNouns[a.PastNo.Verb] + " lifted", did: "lifted an earlier " + moveNouns[a.PastNo.Verb]}
	case account.AttemptOtherStage:
		return both(positions[a.Earlier.Is].did + " in an earlier stage")
	}
	if a.Undone > 0 {
		return both(fmt.Sprint("consented to version ", a.Undone))
	}
	return both(fmt.Sprint(saidNo[a.PastNo.Verb], " version ", a.PastNo.Version))
}

// positionGroup is the capitals with one position in a vote.
type positionGroup struct {
	position
	capitals []string
}

func (w Words) groupsOf(answers []account.Answer) (groups []positionGroup) {
	who, order := map[position][]string{}, slices.Clone(inOrderOfTally)
	for _, a := range answers {
		p := w.positionOf(a)
		if who[p] = append(who[p], a.Capital); !slices.Contains(order, p) {
			order = append(order, p)
		}
	}
	for _, p := range order {
		if who[p] != nil {
			groups = append(groups, positionGroup{p, who[p]})
		}
	}
	return groups
}

// Did writes what a party did in a vote, after its name: "objected", "lifted an earlier veto". Like
// [Words.Book], it is for Parley's own packages.
func (w Words) Did(a account.Answer) string { return w.positionOf(a).did }

// Tally writes one line for each position that capitals have: "consent (2): Kyiv and Moscow". If
// more than maxNames capitals have a position, it writes only their number, unless they refuse. Like
// [Words.Book], it is for Parley's own packages.
func (w Words) Tally(answers []account.Answer) []string {
	return each(w.groupsOf(answers), func(g positionGroup) string {
		line := fmt.Sprintf("%s (%d)", g.noun, len(g.capitals))
		if len(g.capitals) <= maxNames || g.refuses || w.verbose {
			line += ": " + w.ListAll(g.capitals)
		}
		return line
	})
}

func hasConsented(a account.Answer) bool { return a.Is == account.Consented }

// won writes whose consents were enough for the rule of a stage.
func (w Words) won(s account.Stage) string {
	said, silent := account.Who(s.Answers, hasConsented), account.Who(s.Answers, account.Answer.BySilence)
	whose := text.Join(each(w.byAttempt(s.Answers, account.Answer.BySilence), func(g attemptGroup) string {
		return w.listAmid(g.who) + only(g.why != "", " ("+g.why+")")
	}), "and")
	switch {
	case len(said) > 0 && len(silent) > 0:
		return w.List(said) + " consented, and silence from " + whose + " counted as consent, which was enough to pass."
	case len(said) > 0:
		return w.List(said) + " consented, which was enough to pass."
	case len(silent) > 0:
		return "Silence from " + whose + " counted as consent, which was enough to pass."
	}
	return "Nobody consented, but the rule was met."
}

// bySilence writes, after the words for the end of a vote, whether it passed with somebody's silence as consent.
func (w Words) bySilence(e *terms.Event) string {
	passes := e.Kind == terms.EventStagePassed || e.Detail == string(terms.Adopted)
	return only(passes && e.Tally != nil && slices.ContainsFunc(w.book.Closed(e).Answers, account.Answer.BySilence), ". Silence counts as consent")
}

// answersAgainst writes the grounds and comments of the capitals that object or hold back, and
// returns who these are. Capitals that said the same share a sentence. A veto that stops the plan has its own reason.
func (w Words) answersAgainst(p *account.Plan) (lines, named []string) {
	var order []*terms.Move
	alike := map[string][]string{}
	key := func(m *terms.Move) string { return string(m.Verb) + w.because(nil, m, w.Grounds(m)) }
	for _, a := range p.Answers {
		m := a.HeldBack
		if a.SaysNo() && a.Entry != nil && a.Stage != "" {
			m = &a.Entry.Move
		}
		hasReason := func(r terms.Reason) bool { return r.Facts != nil && r.Facts.Vetoed && r.Capitals[0] == a.Capital }
		if m == nil || m.Text == "" || slices.ContainsFunc(p.View.Because, hasReason) {
			continue
		}
		k := key(m)
		if alike[k] == nil {
			order = append(order, m)
		}
		alike[k], named = append(alike[k], a.Capital), append(named, a.Capital)
	}
	return each(order, func(m *terms.Move) string {
		who := alike[key(m)]
		does := w.do(who, "objects", "object")
		switch m.Verb {
		case terms.VerbSay:
			does = w.do(who, "holds", "hold") + " back " + w.its(who) + " consent"
		case terms.VerbVeto:
			does = w.do(who, "vetoes", "veto")
		}
		return sentence(does + w.because(who, m, w.Grounds(m)))
	}), named
}

// silenceWillCount writes, for a vote that opens, that silence will count as consent. It returns ""
// if it will not. If the procedure is not known, it must be true of all that have such a stage.
func (w Words) silenceWillCount(procedure string, e *terms.Event) string {
	var stages []terms.Stage
	for _, p := range w.charter.Procedures {
		if procedure == "" || p.Name == procedure {
			stages = append(stages, slices.DeleteFunc(slices.Clone(p.Stages), func(s terms.Stage) bool { return s.Name != e.Stage })...)
		}
	}
	if e.Until == 0 || len(stages) == 0 || slices.ContainsFunc(stages, func(s terms.Stage) bool { return s.Silence != terms.SilenceConsent }) {
		return ""
	}
	reserved := without(e.Capitals, stages[0].Members)
	return ". Silence will count as consent" + only(len(stages) == 1 && len(reserved) > 0, ", except for "+w.Amid(reserved))
}

// This section words vetoes, and the answers that have ceased to count. Like [Words.Book], its exported methods are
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
func (t *teller) voteIsOver(plan string) string {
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
	for _, x := range ended {
		add(t.Whose(x.Capital) + " " + moveNouns[x.Verb] + " is cleared" + in(x.Plan))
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
	lines := []string{w.hasNoVeto(who) + ", so " + w.its(who) + " veto" + only(len(who) > 1, "es") + " did not count as a no vote."}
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

// Reason writes one reason for the outcome of a plan, without the rule of the stage.
func (w Words) Reason(plan string, r *terms.Reason) string {
	f, who := r.Facts, r.Capitals
	switch {
	case r.Kind == terms.ReasonNoQuorum:
		return "Because of a fault, moves from " + w.Amid(who) + " could not be recorded."
	case f == nil: // from an older version of Parley
		return sentence(r.Text)
	}
	switch r.Kind {
	case terms.ReasonVeto, terms.ReasonObjection:
		verb := w.do(who, "objects", "object") + " to the plan"
		if f.Vetoed {
			return sentence(w.do(who, "vetoes", "veto") + " the plan" + w.vetoGrounds(plan, r))
		} else if r.Kind == terms.ReasonVeto {
			return verb + w.citing(r.Terms) + ", which is enough to block it."
		}
		return verb + w.citing(r.Terms) + "."
	case terms.ReasonMissing:
		if f.Abstained {
			return w.do(who, "abstains", "abstain") + ", which does not count as consent."
		}
		return strings.Join(w.noConsent(w.book.Absent(plan, who), nil, "."), " ")
	case terms.ReasonWon:
		return w.won(w.book.Last(plan, who))
	case terms.ReasonWithdrawn:
		return w.ListAll(who) + " withdrew the plan."
	}
	switch f.Closed {
	case terms.ClosedByCall:
		return w.Name(f.Caller) + " closed the vote."
	case terms.ClosedAllSpoken:
		return "All members had voted."
	}
	return "The vote closed at its deadline."
}

// vetoGrounds writes the end of the sentence about a veto that still applies.
func (w Words) vetoGrounds(plan string, r *terms.Reason) string {
	m := &terms.Move{Verb: terms.VerbVeto, Capital: r.Capitals[0], Plan: plan, Version: r.Facts.Version, Citing: r.Terms, Text: r.Facts.Comment}
	g := w.Grounds(m)
	if g != nil && g.Version < len(w.texts[plan]) { // amendments may have met some of its other limits
		g.Assessment = policy.Assess(w.scenario, m.Capital, w.textOf(plan))
	}
	return w.because(r.Capitals, m, g)
}

// because writes the end of a sentence about a move: the terms that it cites, and its grounds or
// its comment.
func (w Words) because(who []string, m *terms.Move, g *policy.Grounds) string {
	switch {
	case g == nil && m.Text == "":
		return w.citing(m.Citing)
	case g == nil:
		return w.citing(m.Citing) + ": " + text.Quoted(m.Text)
	}
	limits := w.Limits(who, g.Assessment)
	if limits != "" {
		limits = ": " + limits
	}
	if len(g.RedLines) == 1 && len(g.Needs) == 0 {
		return limits // it cites just that red line
	}
	return w.citing(m.Citing) + limits
}

// citing writes which terms a veto or an objection is about: ", citing force".
func (w Words) citing(ids []string) string {
	if len(ids) == 0 {
		return ""
	}
	return ", citing " + w.Terms(ids)
}

// Refusal writes why a move was refused, without a full stop.
func (w Words) Refusal(r *terms.Result) string {
	if r.Facts == nil {
		return text.OneLine(r.Reason)
	}
	return text.OneLine(strings.Join(each(r.Facts.Parts, func(p terms.Part) string {
		switch {
		case p.Plan != "":
			return w.Plan(p.Plan)
		case p.Step != "":
			return w.Step(p.Step)
		case p.Rule != nil:
			return w.Rule(*p.Rule)
		case p.Time != 0:
			return w.When(p.Time)
		}
		return p.Words + w.ListAll(p.Capitals)
	}), ""))
}

// refusalOf is like [Words.Refusal], for the move that the words have just taken. The rules forget a report
// with its period, so they cannot tell a late confirmation from one that has no report.
func (w Words) refusalOf(m *terms.Move, r *terms.Result) string {
	if veto.IsPowerless(m, r) {
		return w.hasNoVeto([]string{m.Capital}) + `, so the move does not count as a no vote; to vote no, use "object"`
	}
	if end := w.book.EndedPeriod(m, r.Code); end != 0 {
		return "too late: " + w.Step(m.Step) + " was last reported as done for a period that ended on " + w.until(end)
	}
	return w.Refusal(r)
}

// Ended writes why an agreement is over, and who else missed a deadline at that instant.
func (w Words) Ended(e *terms.Ending) string { return w.ended(e, false) }

// EndedAfter is like [Words.Ended] for an agreement that is over. It minds that the agreement can
// have been extended before.
func (w Words) EndedAfter(a *terms.Agreement) string {
	return w.ended(a.Facts.Ending, a.Extensions > 0)
}

func (w Words) ended(e *terms.Ending, extended bool) string {
	var steps []string
	by := map[string][]string{}
	for _, v := range e.Uncounted {
		if by[v.Step] = append(by[v.Step], v.By); len(by[v.Step]) == 1 {
			steps = append(steps, v.Step)
		}
	}
	also := each(steps, func(id string) string { return w.ListAll(by[id]) + " missed the deadline for " + w.Step(id) })
	return w.causeOfEnd(e, extended) + only(len(also) > 0, " At the same moment, "+strings.Join(also, "; ")+
		". Deadlines missed at the same time are counted in the order listed in the plan.")
}

func (w Words) causeOfEnd(e *terms.Ending, extended bool) string {
	switch e.Cause {
	case terms.EndedAsAgreed:
		return "The agreement ended as scheduled."
	case terms.EndedBeforeStart:
		return "The end date passed before the agreement could enter into force."
	case terms.EndedByOne:
		return w.Name(e.Exit.Capital) + " denounced the agreement."
	case terms.EndedByViolation: // some can be accusations, so the sentence says only that they were counted
		if e.Within > 0 {
			return fmt.Sprintf("The agreement reached its limit of %s within %s.",
				text.Count(e.Violations, "violation"), Span(e.Within))
		}
		return fmt.Sprintf("The agreement reached its limit of %s.", text.Count(e.Violations, "violation"))
	case terms.EndedUnextended:
		var why []string
		others := slices.DeleteFunc(slices.Clone(e.Silent), w.book.LostExtension)
		idle := slices.DeleteFunc(slices.Clone(others), func(id string) bool { return w.book.KnowsOnlyRecord() || w.book.WasHindered(id) })
		did := []string{" objected", " abstained", " did not vote", " had no vote recorded",
			" requested an extension, but a fault kept the request from counting"}
		for i, who := range [][]string{e.Objected, e.Abstained, idle, without(others, idle), without(e.Silent, others)} {
			if len(who) > 0 {
				why = append(why, w.ListAll(who)+did[i])
			}
		}
		if len(why) == 0 {
			why = []string{"too few capitals agreed"}
		}
		if extended {
			return "A further extension failed: " + strings.Join(why, "; ") + "."
		}
		return "The agreement was not extended: " + strings.Join(why, "; ") + "."
	}
	who, stayed := append(slices.Clip(e.With), e.Exit.Capital), without(e.Left, e.With)
	did, left := w.ListAll(who)+" quit", "the others could not have adopted the plan alone"
	if e.Exit.Reason == terms.ExitExcluded && len(who) > 1 {
		did = w.ListAll(who) + " were excluded for their recorded violations"
	} else if e.Exit.Reason == terms.ExitExcluded {
		did = fmt.Sprintf("%s excluded after reaching the limit of %s", w.do(who, "was", "were"), text.Count(e.Violations, "violation"))
	}
	switch len(stayed) {
	case 0:
		left = "nobody was left"
	case 1:
		left = "only " + w.DoAmid(stayed, "was", "were") + " left"
	}
	return did + ", and " + left + "."
}

// endedOr writes why an agreement is over or, if an older version of Parley has sent no facts, the
// stored sentence.
func (w Words) endedOr(e *terms.Ending, stored string, extended bool) string {
	if e == nil {
		return sentence(stored)
	}
	return w.ended(e, extended)
}
