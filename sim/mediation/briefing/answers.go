package briefing

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	recorded "github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/text"
)

// pastTenses has the verbs of answers.
var pastTenses = map[terms.Verb]string{terms.VerbConsent: "consented", terms.VerbObject: "objected", terms.VerbVeto: "vetoed it",
	terms.VerbAbstain: "abstained", terms.VerbLift: "lifted an objection",
	terms.VerbPropose: "consented by proposing it", terms.VerbAmend: "consented by amending it"}

// answers returns each party's last answer that counted, and its last one if that did not.
// A no to an earlier version stays, since it can be why the text was amended.
func (a *account) answers() []string {
	type slot struct {
		party   string
		refused bool
	}
	last := map[slot]standing.Move{}
	var told []standing.Move
	voters := a.book.Parties(a.paper.plan.Draft.Procedure, a.paper.text)
	for _, m := range a.movesOn(a.alone) {
		if !m.IsAnswer() && !(writes(m) && slices.Contains(voters, m.Move.Capital)) {
			continue
		}
		delete(last, slot{m.Move.Capital, true})
		own := slot{m.Move.Capital, m.Result.Refused}
		if before, has := last[own]; has && isNo(before) && before.Version < m.Version {
			told = append(told, before)
		}
		last[own] = m
	}
	told = slices.AppendSeq(told, maps.Values(last))
	slices.SortFunc(told, func(x, y standing.Move) int { return cmp.Compare(x.Move.Time, y.Move.Time) })
	var all deeds
	for _, m := range told {
		all.add(m.Move.Capital, m.Move.Time, a.answerWords(m))
	}
	return all.lines(a.Talks)
}

func isNo(m standing.Move) bool {
	return m.Move.Verb == terms.VerbVeto || m.Move.Verb == terms.VerbObject
}

// writes reports whether a move makes a version to which its maker consents.
func writes(m standing.Move) bool {
	return (m.Move.Verb == terms.VerbPropose || m.Move.Verb == terms.VerbAmend) && !m.Move.NoConsent && !m.Result.Refused
}

func (a *account) answerWords(m standing.Move) string {
	v, version := viewIn(a.alone, a.view.ID), cmp.Or(m.Move.Version, m.Version)
	if writes(m) {
		version = m.Version
	}
	words := pastTenses[m.Move.Verb] + " on " + a.w.Date(m.Move.Time) + terse.Only(v.Version > 1 && version > 0, fmt.Sprintf(" (version %d of %d)", version, v.Version))
	if m.Move.Verb == terms.VerbAmend { // its comment stands with the amendment
		return words
	}
	if m.Move.If != nil {
		words += ", if " + a.w.Condition(*m.Move.If)
	}
	words += terse.Only(len(m.Move.Citing) > 0, ", citing "+a.w.Terms(m.Move.Citing))
	if m.Result.Code == terms.RefusedState && v.Outcome == terms.Lapsed && m.Move.Time > v.DecidedAt {
		return words + ", " + roughly(a.w.Lateness(v.DecidedAt, m.Move.Time)) + " late (votes were due by " +
			a.w.Until(v.DecidedAt) + ")" + quote(m)
	}
	return words + quote(m) + a.notCounted(m)
}

// roughly writes a length in whole days, hours or minutes: "two days".
func roughly(d terms.Duration) string {
	switch {
	case d >= terms.Day:
		return counted(int(d/terms.Day), "day")
	case d >= terms.Hour:
		return counted(int(d/terms.Hour), "hour")
	}
	return counted(max(1, int(d/terms.Minute)), "minute")
}

// silences says of whom the vote has no answer. It leaves out a party whose refused or lifted answer has a line of its own.
func (a *account) silences() []string {
	v := viewIn(a.alone, a.view.ID)
	played := a.alone != a.Talks.book // then it depends on the policies how far the vote has come
	told := a.alone.Account(&v)
	var none, inStage, unasked []string
	for _, x := range a.alone.All(&v, true) {
		attempt := cmp.Or(told.Answer(x.Party), &recorded.Answer{Is: recorded.None}).Attempt()
		switch {
		case x.Is != standing.NoAnswer && x.Is != standing.NotAsked:
		case attempt == recorded.NoAttempt && x.Is == standing.NotAsked && !played:
			unasked = append(unasked, x.Party)
		case attempt == recorded.NoAttempt || attempt == recorded.AttemptOtherText:
			none = append(none, x.Party)
		case attempt == recorded.AttemptOtherStage && !played:
			inStage = append(inStage, x.Party)
		}
	}
	consenting := a.withFates(a.alone, &v, a.alone.BySilence(&v))
	onVersion := terse.Only(v.Version > 1, fmt.Sprintf(" on version %d", v.Version))
	return filled(terse.Only(len(none) > 0, "No vote"+onVersion+" from "+a.amid(none...)+" has been recorded."),
		terse.Only(len(inStage) > 0, "No further vote from "+a.amid(inStage...)+" has been recorded in the stage "+text.Quoted(v.Stage)+"."),
		terse.Only(consenting != "", "The silence of "+consenting+" counts as consent."),
		terse.Only(len(unasked) > 0, "The vote closed with no vote recorded from "+a.amid(unasked...)+"."))
}

// withFates names parties of which a vote has no answer, each with what became of one that it gave:
// "North and South (the rules refused its veto)".
func (a *account) withFates(b *standing.Book, v *terms.PlanView, parties []string) string {
	told := b.Account(v)
	return text.Join(terse.Each(a.alphabetical(parties), func(id string) string {
		fate := b.Words.Attempt(*cmp.Or(told.Answer(id), &recorded.Answer{Is: recorded.None}))
		return a.amid(id) + terse.Only(fate != "", " ("+fate+")")
	}), "and")
}

// assumedSilence names whose answer a lapsed plan still lacks with the policies, if these answer for
// others. The record alone would lay the lapse on all that the script leaves to their policies.
func (a *account) assumedSilence() []string {
	if !a.fact || a.saidOnly || a.view.Outcome != terms.Lapsed {
		return nil
	}
	silent := func(b *standing.Book) []string {
		v := viewIn(b, a.view.ID)
		all := terse.Filter(b.All(&v, true), func(x standing.Standing) bool { return x.Is == standing.NoAnswer || x.Late })
		return terse.Each(all, func(x standing.Standing) string { return x.Party })
	}
	assumed := silent(a.Talks.book)
	if len(assumed) == 0 || len(assumed) >= len(silent(a.alone)) {
		return nil
	}
	v := viewIn(a.Talks.book, a.view.ID)
	return []string{"If the parties vote as assumed, it would lapse too, " +
		"with no vote in time from " + a.withFates(a.Talks.book, &v, assumed) + "."}
}
