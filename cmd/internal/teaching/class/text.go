package class

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// textIn returns the proposed text of a room and its vote, as the pages show them. The caller holds
// c.mu.
func (c *Class) textIn(r *room, t *recap.Table) *Text {
	v := &t.Plan
	stages := c.scenario.Charter.Procedure(v.Procedure).Stages
	stage := &stages[slices.IndexFunc(stages, func(s terms.Stage) bool { return s.Name == v.Stage })]
	x := &Text{Room: r.number, Version: v.Version, State: fmt.Sprintf("Version %d", v.Version),
		Rule: "Voting rule: " + c.words.Rule(stage.Rule) + ".", Headline: t.Now.Headline, Reason: t.Now.Reason,
		Parties: slices.Clone(t.Now.Parties), Rows: c.rows(v.Terms, nil), Open: v.Outcome == terms.Open, Signed: v.Outcome == terms.Adopted, Cited: []string{},
		Abstain: stage.Rule.Kind != terms.RuleUnanimous && stage.Rule.Kind != terms.RuleConsentOf, Changed: c.changes(t)}
	if x.Open {
		x.Vetoes = vetoHolders(t)
	}
	x.Title = x.State + ", by " + c.player(lastProposal(t).Move.Capital, c.computerMade(r, lastProposal(t)))
	if stage.Silence == terms.SilenceConsent && v.Closes != 0 {
		x.Rule += " Silence will count as consent."
	}
	if len(x.Vetoes) > 0 {
		x.Veto = c.words.List(x.Vetoes) + agree(x.Vetoes, " has", " each have") + " a veto."
	}
	switch {
	case x.Signed:
		x.State, x.Result = "Signed", "Signed after "+c.timeOfLastMove(r, t)+"."
	case v.Outcome == terms.Vetoed, !x.Open && len(vetoers(t)) > 0:
		x.State, x.Result = "Vetoed", "Vetoed after "+c.timeOfLastMove(r, t)+"."
	case !x.Open:
		x.State, x.Result = "No agreement", "No agreement after "+c.timeOfLastMove(r, t)+"."
	case c.state.Ended: // a later tick tries again to close the vote
		x.State, x.Result = "No result", "The teacher ended the talks, but the nodes have not recorded that the vote is closed."
	case c.state.Phase == Over: // the record keeps the vote open for more time: see closeVotes
		x.State, x.Result, x.Open = "No agreement", "No agreement after "+text.Count(wholeMinutes(c.elapsed()), "minute")+".", false
	}
	if v.Outcome != terms.Open || c.state.Ended {
		x.Reason = "" // it would name the deadline or the capital that stands in for the teacher
	}
	c.addAnswers(r, x, t)
	if x.Open && c.state.Unplayed {
		x.State, x.Headline, x.Result, x.Open = "Not started", "There was no vote.", unplayedWords, false
		for i := range x.Parties {
			x.Parties[i].Word = ""
		}
		return x
	}
	missing := missingVotes(x, t)
	if len(missing) > 0 {
		who := c.words.List(missing)
		if len(missing) > 2 {
			who = text.UpperFirst(recap.Number(len(missing)))
		}
		x.Headline += " " + who + agree(missing, " has", " have") + " no vote recorded."
	}
	c.addFaults(r, x, t)
	if x.Open && c.state.Ended {
		x.Headline = "The vote has no result."
	}
	isUnexplained := x.Reason == "" && v.Outcome != terms.Open && !x.Signed
	if isUnexplained || len(missing) > 0 {
		x.Reason = strings.TrimSpace(x.Reason + " " + c.absences(x, t))
	}
	return x
}

// unplayedWords stand in place of the result of a class that has ended in its lobby.
const unplayedWords = "The class ended before the talks started."

// missingVotes returns the capitals without a vote on a failed text that some have said no to, if
// their yes would have passed the text in spite of the noes.
func missingVotes(x *Text, t *recap.Table) (ids []string) {
	if x.Open || x.Signed || t.Plan.Outcome == terms.Vetoed || len(t.Plan.Tally.Object) == 0 {
		return nil
	}
	for _, p := range x.Parties {
		if p.Symbol == recap.None && isUnanswered(t, p) {
			ids = append(ids, p.ID)
		}
	}
	if !passesWith(t, ids, terms.Consent) {
		return nil
	}
	return ids
}

// changes returns the values that the last proposal or amendment has replaced, by term.
func (c *Class) changes(t *recap.Table) map[string]string {
	var before, now []terms.Setting
	for _, x := range t.Story {
		if x.Terms != nil {
			before, now = now, x.Terms
		}
	}
	changed := map[string]string{}
	for _, s := range now {
		switch i := slices.IndexFunc(before, func(x terms.Setting) bool { return x.Term == s.Term }); {
		case before == nil:
		case i < 0:
			changed[s.Term] = "not in the plan"
		case !before[i].Value.Equal(s.Value):
			changed[s.Term] = c.words.Value(s.Term, before[i].Value)
		}
	}
	return changed
}

// answerIn returns the answer that a move gives, and false if the move is no answer.
func (c *Class) answerIn(m *terms.Move) (Answer, bool) {
	switch {
	case m.Verb == terms.VerbConsent && m.If != nil:
		return Answer{Kind: "if", Ground: "if " + text.OneLine(c.words.Condition(*m.If))}, true
	case m.Verb == terms.VerbConsent:
		return Answer{Kind: "yes"}, true
	case m.Verb == terms.VerbAbstain:
		return Answer{Kind: "abstain"}, true
	case m.Verb != terms.VerbObject && m.Verb != terms.VerbVeto:
		return Answer{}, false
	case len(m.Citing) > 0:
		return Answer{Kind: "no", Ground: "because of " + c.words.Terms(m.Citing), NotYet: isNotYet(m)}, true
	}
	return Answer{Kind: "no", NotYet: isNotYet(m)}, true
}

// verbs has the verb of each kind of answer: after one capital, and after several or after "you".
var verbs = map[string][2]string{"yes": {"accepts", "accept"}, "if": {"accepts", "accept"}, "abstain": {"abstains", "abstain"}, "no": {"says no", "say no"}, "veto": {"vetoes", "veto"},
	"not yet": {"says “not yet”", "say “not yet”"}}

// words writes the answer for the place after its subject: "still says no because of “Patrols”".
func (a Answer) words(plural bool) string {
	if a.NotYet && a.Kind == "no" {
		a.Kind = "not yet"
	}
	verb := verbs[a.Kind][0]
	if plural {
		verb = verbs[a.Kind][1]
	}
	if a.Still {
		verb = "still " + verb
	}
	return strings.TrimSpace(verb + " " + a.Ground)
}

// agree returns the words for one capital or for several.
func agree(ids []string, one, several string) string {
	if len(ids) == 1 {
		return one
	}
	return several
}

// addAnswers adds what each capital has answered and why. The reason of the text then names all
// capitals that say no or, if none does, all that have a condition. The computer is named wherever
// it has answered. The caller holds c.mu.
func (c *Class) addAnswers(r *room, x *Text, t *recap.Table) {
	x.Answers = map[string]Answer{}
	vetoing := slices.DeleteFunc(vetoers(t), func(id string) bool { // while the vote is open, "not yet" can still become a yes
		e := answerOf(t, id)
		return x.Open && e != nil && isNotYet(&e.Entry.Move)
	})
	var refusing []string
	for i := range x.Parties {
		p := &x.Parties[i]
		if p.Symbol == recap.No {
			refusing, x.Cited = append(refusing, p.ID), append(x.Cited, t.Plan.Cited(p.ID)...)
		}
		e := answerOf(t, p.ID)
		if e == nil || p.Symbol == recap.None { // an answer in an earlier stage no longer counts
			continue
		}
		if a, is := c.answerIn(&e.Entry.Move); is {
			if a.Still = e.Entry.Move.Version != t.Plan.Version; slices.Contains(vetoing, p.ID) {
				a.Kind = "veto"
			}
			a.Yours, a.Computer = a.words(true), c.byComputer(r, e)
			p.Name, p.Word, x.Answers[p.ID] = c.player(p.ID, a.Computer), a.words(false), a
		}
	}
	slices.Sort(x.Cited)
	x.Cited = slices.Compact(x.Cited)
	if len(vetoing) > 2 {
		x.Headline = text.UpperFirst(recap.Number(len(vetoing))) + " veto the plan."
	} else if len(vetoing) > 0 {
		x.Headline = c.players(vetoing, x.byComputer) + agree(vetoing, " vetoes.", " veto.")
	} else if !x.Signed && slices.ContainsFunc(refusing, x.byComputer) {
		verb := verbs["not yet"]
		if slices.ContainsFunc(refusing, func(id string) bool { return !x.Answers[id].NotYet }) {
			verb = verbs["no"]
		}
		who := c.players(refusing, x.byComputer)
		if len(refusing) > 2 {
			who = text.UpperFirst(recap.Number(len(refusing)))
		}
		x.Headline = who + " " + agree(refusing, verb[0], verb[1]) + "."
	}
	x.Reason = cmp.Or(c.objections(x), x.Reason)
}

// objections says who says no to a text that is not signed or, if nobody does, who has a condition.
func (c *Class) objections(x *Text) string {
	if x.Signed {
		return ""
	}
	return cmp.Or(c.sentences(x, recap.No), c.sentences(x, recap.Unsure))
}

// absences says who has abstained from a closed vote, and who has no answer in it. It leaves out the
// capitals that a fault has kept out.
func (c *Class) absences(x *Text, t *recap.Table) string {
	var absent, said []string
	for _, p := range x.Parties {
		if fault := x.Faults[p.ID]; p.Symbol == recap.None && isUnanswered(t, p) && (fault == "" || fault == "unknown") {
			absent = append(absent, p.ID)
		}
	}
	if ids := t.Plan.Tally.Abstain; len(ids) > 0 {
		said = append(said, c.players(ids, x.byComputer)+agree(ids, " abstains.", " abstain."))
	}
	if len(absent) > 0 && x.Faults != nil {
		said = append(said, c.words.List(absent)+agree(absent, " has", " have")+" no vote recorded on this version.")
	} else if len(absent) > 0 {
		said = append(said, c.words.List(absent)+" did not vote on this version.")
	}
	return strings.Join(said, " ")
}

// byComputer reports whether the computer has given a capital's answer to the text.
func (x *Text) byComputer(capital string) bool { return x.Answers[capital].Computer }

// sentences says what the capitals with a symbol have answered. Those with the same answer share a
// sentence. Abstentions are left out, and so are answers that a lost vote was to replace.
func (c *Class) sentences(x *Text, symbol recap.Symbol) string {
	var order []Answer
	who := map[Answer][]string{}
	for _, p := range x.Parties {
		if x.Faults[p.ID] == "lost" {
			continue
		}
		if a, answered := x.Answers[p.ID]; answered && p.Symbol == symbol && a.Kind != "abstain" {
			if who[a] == nil {
				order = append(order, a)
			}
			who[a] = append(who[a], p.ID)
		}
	}
	var all []string
	for _, a := range order {
		all = append(all, c.players(who[a], x.byComputer)+" "+a.words(len(who[a]) > 1)+".")
	}
	return strings.Join(all, " ")
}
