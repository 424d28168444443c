package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// This file has the short forms of a row, for the labels of a picture. Each keeps the verb and the fate.

// shortVerbs has the beginning of each phrase.
var shortVerbs = map[terms.Verb]string{
	terms.VerbPropose: "proposes", terms.VerbAmend: "amends", terms.VerbConsent: "consents", terms.VerbObject: "objects",
	terms.VerbAbstain: "abstains", terms.VerbVeto: "vetoes", terms.VerbLift: "lifts its no vote",
	terms.VerbCall: "closes the vote", terms.VerbWithdraw: "withdraws", terms.VerbPledge: "pledges",
	terms.VerbUnpledge: "withdraws a pledge", terms.VerbLeave: "leaves", terms.VerbReturn: "returns",
	terms.VerbReport: "reports", terms.VerbDenounce: "denounces", terms.VerbExtend: "wants to extend",
	terms.VerbDo: "says done", terms.VerbConfirm: "confirms", terms.VerbSay: "says …",
	terms.VerbAdmit: "agrees to admit", terms.VerbExpel: "agrees to expel", terms.VerbRekey: "changes its signing key",
}

const (
	fateWaits      = "waits"
	fateRefused    = "refused"
	fateOldVersion = "refused: old version"
)

var shortFates = map[sim.FateKind]string{
	sim.FateLost: "lost", sim.FateNotMade: "not made", sim.FateUnknown: "result unknown",
}

// ShortVerb says what a move does: "consents". Like [wording.Words.Book], it is for Parley's own packages.
func ShortVerb(m *terms.Move) string {
	switch {
	case wording.ChangesVoters(m) && m.Verb == terms.VerbAdmit:
		return "agrees to add a voter"
	case wording.ChangesVoters(m):
		return "agrees to remove a voter"
	case m.Verb == terms.VerbObject && m.Step != "":
		return "says not done"
	case m.Verb == terms.VerbObject && m.Incident != "":
		return "rejects the accusation"
	case m.Verb == terms.VerbExtend && m.Step != "":
		return "wants to move a deadline"
	}
	return shortVerbs[m.Verb]
}

func isUnverified(e terms.Event) bool {
	return e.Kind == terms.EventViolation && wording.FactsOf(&e).Accuser != ""
}

// fateOfCounted qualifies a move that the rules took. Call it before its events are told.
func (t *teller) fateOfCounted(m *terms.Move, events []terms.Event) string {
	if slices.ContainsFunc(events, isUnverified) {
		return "unverified"
	}
	return terse.Only(m.IsAnswer() && m.Verb != terms.VerbConsent && t.Adopted[m.Plan], "after the vote")
}

// labels returns the short forms of a move's row, the longest first.
func labels(w wording.Words, m *sim.Played, row *rows.Row) []string {
	if row.IsNoun && row.Fate != "" { // the party has not acted yet
		label := wording.MoveNoun(&m.Move) + " " + row.Fate
		if a := m.Fate.Awaited; row.IsHeld && row.Fate == fateWaits && a != nil && a.Verb != "" {
			return []string{label + " for " + w.WhoseAmid(a.Capital) + " " + wording.MoveNoun(&terms.Move{Verb: a.Verb}), label}
		}
		return []string{label}
	}
	forms := []string{withSubject(w, m, row), row.Short + terse.Only(m.If != nil, " if …")}
	fate := terse.Only(row.Fate != "", ", "+row.Fate)
	labels := terse.Each(wording.Without(forms, []string{""}), func(form string) string { return text.OneLine(form + fate) })
	if row.Fate == fateOldVersion {
		labels = append(labels, row.Short+", "+fateRefused)
	}
	return labels
}

// withSubject says what a move is about. It returns "" if the picture has that in the rows of the terms.
func withSubject(w wording.Words, m *sim.Played, row *rows.Row) string {
	const longestQuote = 100
	switch verb, isRecorded := row.Short, m.Outcome == "recorded"; {
	case len(m.Set) > 0 && !isRecorded:
		return verb + ": " + strings.Join(w.Articles(m.Set), "; ")
	case m.If != nil:
		return verb + " if " + w.Condition(*m.If)
	case m.Verb == terms.VerbSay && !m.Policy:
		return terse.Only(len(m.Text) < longestQuote, "says: "+text.Quoted(m.Text))
	case m.Verb == terms.VerbSay && len(row.Details) == 1: // why a policy withholds its consent
		return verb + " (" + row.Details[0] + ")"
	case len(m.Citing) > 0 && (m.Verb != terms.VerbVeto || !isRecorded):
		return verb + ": " + w.Terms(m.Citing)
	case m.Term != "":
		return verb + ": " + w.Terms([]string{m.Term})
	case m.Verb == terms.VerbReport: // with a name, the room for a label would decide which side stands accused
		return verb + " a violation"
	}
	return terse.Only(len(m.Via) > 0 && row.Fate == "", row.Short+" via "+w.Amid(m.Via))
}

// OnBar words a violation or an extension for the bar of its plan: in full, and as labels, the longest first.
// Like [wording.Words.Book], it is for Parley's own packages.
func OnBar(w wording.Words, e *terms.Event) (long string, labels []string) {
	if e.Kind == terms.EventExtended {
		return text.OneLine(extension(w, e)), []string{text.OneLine("extended until " + w.Until(e.Until)), "extended"}
	}
	fate := terse.Only(isUnverified(*e), "unverified")
	labels = []string{"violation" + terse.Only(fate != "", ", "+fate), cmp.Or(fate, "violation")}
	return text.OneLine(w.ViolationCount(e)), labels
}
