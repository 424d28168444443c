package report

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/account"
)

// This file words the answers in the account of a plan.

// position is the words for one kind of answer.
type position struct {
	noun, did string // "object", "objected"
	refuses   bool
}

var (
	holdsBack = position{"hold back", "held back", true}
	left      = position{"left the talks", "had left the talks", false}
	expelled  = position{"expelled", "had been expelled", false}

	positions = map[account.Kind]position{
		account.Consented:   {"consent", "consented", false},
		account.Silent:      {"silent, counted as consent", "", false},
		account.Vetoed:      {"veto", "vetoed", true},
		account.Objected:    {"object", "objected", true},
		account.Abstained:   {"abstain", "abstained", false},
		account.OnCondition: {"unmet condition", "set a condition that was not met", false},
		account.None:        {"no answer", "did not answer", false},
		account.KeptOut:     {"kept out by a fault", "had no answer on record, for a technical reason", false},
	}

	// inOrderOfTally has the positions in the order in which they are listed.
	inOrderOfTally = []position{positions[account.Consented], positions[account.Silent], positions[account.Vetoed], positions[account.Objected],
		positions[account.Abstained], holdsBack, positions[account.OnCondition], left, expelled, positions[account.None], positions[account.KeptOut]}
)

func positionOf(a account.Answer) position {
	switch {
	case a.Is != account.None:
	case a.HeldBack != nil:
		return holdsBack
	case a.Away == account.Left:
		return left
	case a.Away == account.Expelled:
		return expelled
	}
	return positions[a.Is]
}

// positionGroup is the capitals with one position in a vote.
type positionGroup struct {
	position
	capitals []string
}

func groupsOf(answers []account.Answer) (groups []positionGroup) {
	who := map[position][]string{}
	for _, a := range answers {
		who[positionOf(a)] = append(who[positionOf(a)], a.Capital)
	}
	for _, p := range inOrderOfTally {
		if who[p] != nil {
			groups = append(groups, positionGroup{p, who[p]})
		}
	}
	return groups
}

// tally writes one line for each position that capitals have: "consent (2): Kyiv and Moscow". If
// more than maxNames capitals have a position, it writes only their number, unless they refuse.
func (w Words) tally(answers []account.Answer) []string {
	return each(groupsOf(answers), func(g positionGroup) string {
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
	switch {
	case len(said) > 0 && len(silent) > 0:
		return w.List(said) + " consented, and the silence of " + w.listAmid(silent) + " counted as consent. That was enough."
	case len(said) > 0:
		return w.List(said) + " consented, and that was enough."
	case len(silent) > 0:
		return "The silence of " + w.listAmid(silent) + " counted as consent, and that was enough."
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
			does = w.do(who, "holds", "hold") + " back"
		case terms.VerbVeto:
			does = w.do(who, "vetoes", "veto")
		}
		return sentence(does + w.because(who, m, w.Grounds(m)))
	}), named
}

// silenceLines says whose silence has counted as consent, and whose will.
func (w Words) silenceLines(p *account.Plan) (lines []Line) {
	for _, s := range p.Stages {
		if silent := account.Who(s.Answers, account.Answer.BySilence); silent != nil {
			lines = append(lines, Line{Text: "Silence counted as consent" + w.stage(p.View.Procedure, s.Name) + ": the record has no answer of " + w.listAmid(silent) + "."})
		}
	}
	if w.omitted == nil {
		lines = append(lines, w.uncounted(p)...)
	}
	if awaited := w.book.Awaited(p); awaited != nil {
		lines = append(lines, Line{Text: "Silence will count as consent when the time ends: the record has no answer of " + w.listAmid(awaited) + " yet."})
	}
	return lines
}

// uncounted tells what the parties whose silence has counted as consent did say.
func (w Words) uncounted(p *account.Plan) (lines []Line) {
	for _, a := range p.Answers {
		if !a.BySilence() {
			continue
		}
		if no := a.PastNo; no != nil {
			did := map[terms.Verb]string{terms.VerbVeto: "vetoed", terms.VerbObject: "objected to"}[no.Verb]
			lines = append(lines, Line{Text: fmt.Sprintf("%s had %s version %d%s.", w.Name(a.Capital), did, no.Version, w.afterNo(p.View, no))})
		}
		if a.Refused != nil && a.Fault == nil {
			lines = append(lines, Line{Text: fmt.Sprintf("The rules refused %s %s, on %s.", w.WhoseAmid(a.Capital), w.noun(&a.Refused.Move, w.Plan), w.since(a.Refused.Move.Time))})
		}
	}
	return lines
}

// afterNo writes the end of the sentence about a no that does not count any more.
func (w Words) afterNo(v *terms.PlanView, no *account.PastNo) string {
	texts := w.texts[v.ID]
	isInText := func(x terms.Setting) bool {
		y := settingOf(v.Terms, x.Term)
		return y != nil && y.Value.Equal(x.Value)
	}
	switch {
	case no.Lifted:
		return ", and then lifted that"
	case no.Version > len(texts) || len(texts[no.Version-1]) != len(v.Terms):
		return ""
	}
	return only(!slices.ContainsFunc(texts[no.Version-1], func(x terms.Setting) bool { return !isInText(x) }), ", which has the same articles")
}

// undone returns those of the capitals that consented only to an earlier version of a plan, and a
// sentence that says so.
func (w Words) undone(p *account.Plan, capitals []string) (who []string, line string) {
	who = account.Who(p.Answers, func(a account.Answer) bool { return a.Undone > 0 && slices.Contains(capitals, a.Capital) })
	if len(who) == 0 || p.Amendment == nil {
		return nil, ""
	}
	return who, fmt.Sprintf("The record has the consent of %s to an earlier text, but not to version %d: %s amended the plan on %s.",
		w.listAmid(who), p.View.Version, w.Amid(p.Amendment.Capitals), w.since(p.Amendment.Time))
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
	return ". Silence will count as consent" + only(len(stages) == 1 && len(reserved) > 0, ", except that of "+w.Amid(reserved))
}
