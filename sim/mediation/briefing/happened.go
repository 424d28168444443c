package briefing

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	accounts "github.com/parley-sim/parley/sim/explain/account"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// account is what happened to one plan.
type account struct {
	*Talks
	paper *paper
	fact  bool // the run gives the same outcome with the policies and without them

	// The run that is told: the said moves alone, unless only policies make an agreement of the plan.
	book *standing.Book
	view terms.PlanView
}

func (t *Talks) accountOf(p *paper) *account {
	v := viewIn(t.book, p.plan.ID)
	a := &account{Talks: t, paper: t.tabled(p.plan.ID), fact: !t.book.Unsaid[v.ID] && t.book.Paper(v.ID) == nil, book: t.alone, view: viewIn(t.alone, v.ID)}
	if !a.fact && (v.Agreement != nil || a.view.Version == 0) {
		a.book, a.view = t.book, v
	}
	return a
}

// hasHistory reports whether there is anything to tell under "What happened". Proposals alone are
// nothing, unless a plan has no articles of which to ask what could pass.
func (t *Talks) hasHistory() bool {
	said := func(m standing.Move) bool { return m.Move.Verb != terms.VerbPropose }
	return slices.ContainsFunc(t.book.Moves, said) || slices.ContainsFunc(t.alone.Moves, said) ||
		slices.ContainsFunc(t.papers, func(p *paper) bool { return t.isSigned(p) || p.by != "" && len(p.text) == 0 })
}

// hasToldSteps reports whether "What happened" has the steps of a paper.
func (t *Talks) hasToldSteps(p *paper) bool {
	return t.hasHistory() && !p.plan.Working && t.accountOf(p).view.Agreement != nil
}

// happened returns who left the talks, and a block for each plan.
func (t *Talks) happened() []doc.Block {
	if !t.hasHistory() {
		return nil
	}
	all := []doc.Block{heading("What happened", ""), doc.List(t.walkOuts())}
	for _, p := range t.papers {
		if p.from == nil && !p.plan.Working {
			all = append(all, t.accountOf(p).blocks()...)
		}
	}
	return all
}

func (a *account) blocks() []doc.Block {
	outcome := doc.In(doc.Plain, strings.Join(filled(append(a.outcome(), a.countOfSteps())...), " "))
	all := []doc.Block{titled(doc.Subheading, a.paper.title, ""), doc.Paragraph{Kind: doc.Prose, Text: outcome}, doc.List(slices.Concat(a.answers(), a.silences(), a.assumedSilence(), a.events()))}
	for _, table := range []Table{a.steps(), a.accusations()} {
		if table.Rows != nil {
			all = append(all, table.blocks(doc.Subheading)...)
		}
	}
	return all
}

// headline says how a signed plan stands. It counts nothing: counts stand in the block. It
// names the plan if there are several.
func (a *account) headline() string {
	x, subject := a.view.Agreement, a.named(a.paper)
	named := a.hasSeveralPlans()
	say := func(alone, withName string) string {
		if named {
			return withName
		}
		return alone
	}
	silent := a.book.BySilence(&a.view) != nil
	switch {
	case !a.fact:
		return subject + " is adopted, and " + fate(&a.view, true) + "."
	case wording.FailedRequirement(&a.view, a.book.State.Plans()) != nil:
		return say("Adopted, but it cannot enter into force.", subject+" is adopted, but cannot enter into force.")
	case accounts.Successor(x) != "":
		return subject + " has been replaced by " + a.w.Plan(accounts.Successor(x)) + "."
	case standing.IsOver(x):
		return say("Their deal", subject) + " has " + string(x.Status) + "."
	case x.Status == terms.Awaiting && (len(x.WaitsFor) > 0 || a.hasTrouble()):
		return say("Adopted, but not yet in force.", subject+" is adopted, but not yet in force.")
	case troubles(x) != nil:
		return say("In force", subject+" is in force") + ", with " + text.Join(troubles(x), "and") + "."
	case silent && a.saidOnly: // the file may just lack the answers
		return say("No objection", "No objection to "+subject) + " is recorded, and silence counts as consent."
	case silent:
		return say("Adopted by silence.", subject+" is adopted by silence.")
	case a.hasTrouble() || count(a.papers, a.isSignedAndNotOver) > 1:
		return say("It is in force.", subject+" is in force.")
	}
	return say("They have a deal.", "They have a deal: "+subject+".")
}

func (t *Talks) isSignedAndNotOver(p *paper) bool {
	return t.isSigned(p) && !standing.IsOver(p.agreement())
}

// troubles names the kinds of thing that have gone wrong under an agreement.
func troubles(x *terms.Agreement) (all []string) {
	add := func(n int, one, many string) {
		if n > 0 {
			all = append(all, terse.Plural(n, one, many))
		}
	}
	reports := func(is terms.ReportStatus) int {
		return count(x.Reports, func(r terms.Report) bool { return r.Is == is })
	}
	add(count(x.Steps, func(s terms.StepView) bool { return s.Is == terms.StepLate || s.Missed > 0 }), "a late obligation",
		"late obligations")
	add(reports(terms.ReportFound), "a confirmed violation", "confirmed violations")
	add(reports(terms.ReportOpen)+count(x.Violations, func(v terms.Violation) bool { return v.Facts.Accuser != "" }), "an open accusation", "open accusations")
	return all
}

// hasTrouble reports whether "They have a deal" would hide something.
func (a *account) hasTrouble() bool {
	x := a.view.Agreement
	return len(x.Violations)+len(x.Reports)+len(x.Leaving)+len(x.Out)+len(a.view.Tally.Object)+len(a.view.Tally.Absent) > 0 || a.walkOuts() != nil
}

// fate writes what has become of a plan, as a predicate: "has lapsed", "would be rejected".
func fate(v *terms.PlanView, would bool) string {
	state := string(v.Outcome)
	if v.Agreement != nil {
		state = accounts.StatusOf(v.Agreement)
	}
	forms, known := fates[state]
	if v.Version == 0 {
		forms = [2]string{"is not proposed", "would not be proposed"}
	} else if !known {
		forms = [2]string{"is " + state, "would be " + state}
	}
	if would {
		return forms[1]
	}
	return forms[0]
}

// fateIn is like fate, for a plan that may have no version. Only the book knows why it has none.
func fateIn(book *standing.Book, plan string, would bool) string {
	switch v := viewIn(book, plan); {
	case !isRefusedIn(book, plan):
		return fate(&v, would)
	case would:
		return "would not come to a vote, because the rules would refuse the proposal"
	}
	return "does not come to a vote, because the rules refuse the proposal"
}

// fates has the predicates that are not "is" with the state: as a fact, and with "would".
var fates = map[string][2]string{
	string(terms.Open):      {"is still open", "would still be open"},
	string(terms.Lapsed):    {"has lapsed", "would lapse"},
	string(terms.Awaiting):  {"is adopted, but not in force", "would be adopted, but not be in force"},
	string(terms.InForce):   {"is in force", "would be in force"},
	string(terms.Expired):   {"was adopted, and has expired", "would be adopted, and expire"},
	accounts.Replaced:       {"was adopted, and has been replaced", "would be adopted, and be replaced"},
	string(terms.Collapsed): {"was adopted, and has collapsed", "would be adopted, and collapse"},
}

// outcome returns sentences on how a plan ended.
func (a *account) outcome() []string {
	v, w := &a.view, a.book.Words
	tabled := terse.Only(a.paper.by != "", "Proposed by "+a.amid(filled(a.paper.by)...)+" on "+w.Date(a.paper.byAt)+".")
	if rounds := a.rounds(a.alone); a.hasSeveralPlans() && rounds != "" && rounds == a.rounds(a.Talks.book) {
		tabled = rounds
	}
	if old := a.w.Replaced(&a.paper.plan.Draft); old != "" {
		tabled = strings.TrimSpace(tabled + " Under its terms, it replaces " + old + ".")
	}
	switch {
	case !a.fact:
		subject := "If the parties vote as assumed, it "
		if a.paper.superseded {
			subject = "If the parties vote as assumed, a simulated version of it "
		}
		return filled(tabled, subject+fateIn(a.Talks.book, a.paper.plan.ID, true)+".",
			"Based on the moves actually made, it "+fateIn(a.alone, a.paper.plan.ID, false)+".", a.requires())
	case isRefusedIn(a.book, a.paper.plan.ID):
		return filled(tabled, "It "+fateIn(a.book, a.paper.plan.ID, false)+".")
	case v.Version == 0:
		return []string{"Not proposed."}
	case a.saidOnly && (v.Outcome == terms.Lapsed || v.Outcome == terms.Open): // its parties may just not be in the script
		return filled(tabled, "It has not passed.")
	case v.Outcome == terms.Open:
		return filled(tabled, "It is still open.")
	case v.Agreement == nil && v.DecidedAt != viewIn(a.Talks.book, v.ID).DecidedAt: // the day depends on the policies
		return filled(tabled, "It "+fate(v, false)+".")
	case v.Agreement == nil:
		return filled(tabled, text.UpperFirst(string(v.Outcome))+" on "+w.Date(v.DecidedAt)+".")
	}
	x := v.Agreement
	all := filled(tabled, "Adopted on "+w.Date(v.DecidedAt)+".", terse.Only(x.Since != 0 && w.Day(x.Since) > w.Day(v.DecidedAt), "It entered into force on "+w.Date(x.Since)+"."))
	if x.Facts.FirstDay != 0 {
		all = append(all, "It could not start as scheduled on "+w.When(x.Facts.FirstDay)+terse.Only(x.Since != 0,
			", and started on "+w.When(x.Since))+".")
	}
	if failed := wording.FailedRequirement(v, a.book.State.Plans()); failed != nil {
		return append(all, "It cannot enter into force: it requires "+w.Plan(failed.ID)+", which "+fate(failed, a.Talks.book.Unsaid[failed.ID])+".")
	}
	all = append(all, w.Agreement(v))
	all = append(all, w.ReplacementNotes(w.Book.Replacements(v.ID))...)
	if x.Facts.Ending != nil && x.Facts.Ending.Cause != terms.EndedAsAgreed { // "as agreed" reads as "was kept"
		all = append(all, w.EndedAfter(x))
	}
	return all
}

// rounds tells each proposal of a plan that was proposed more than once, and how each vote but the
// last ended. For any other plan it returns "".
func (a *account) rounds(book *standing.Book) string {
	var proposals, endings []string
	for i := range book.Record {
		entry := &book.Record[i]
		if m := &entry.Move; m.Verb == terms.VerbPropose && m.Plan == a.view.ID && !entry.Result.Refused {
			again := terse.Only(proposals != nil, " again")
			proposals = append(proposals, "Proposed"+again+" by "+a.amid(m.Capital)+" on "+book.Words.Date(m.Time)+".")
		}
		for _, e := range entry.Result.Events {
			if e.Kind == terms.EventDecided && e.Plan == a.view.ID {
				endings = append(endings, text.UpperFirst(e.Detail)+" on "+book.Words.Date(e.Time)+".")
			}
		}
	}
	if len(proposals) < 2 {
		return ""
	}
	for i := range min(len(proposals)-1, len(endings)) {
		proposals[i] += " " + endings[i]
	}
	return strings.Join(proposals, " ")
}

// hasSeveralPlans reports whether the file has more than one plan, not counting private drafts.
func (t *Talks) hasSeveralPlans() bool {
	return len(t.realPlans()) > 1
}

// requires says on what the entry into force of a plan depends, or returns "".
func (a *account) requires() string {
	conditions := terse.Each(a.paper.plan.Draft.Requires, a.w.Condition)
	return terse.Only(len(conditions) > 0, "Its terms require that "+text.Join(conditions, "and")+".")
}

// exits says who has left an agreement that goes on, or has given notice.
func (a *account) exits() (all []string) {
	x := a.view.Agreement
	if standing.IsOver(x) {
		return nil
	}
	for _, e := range x.Leaving {
		all = append(all, a.names(e.Capital)+" gave notice, bound until "+a.w.Until(e.At)+".")
	}
	for _, e := range x.Out {
		all = append(all, a.outWords(e.Capital, e.Reason == terms.ExitExcluded)+".")
	}
	return all
}

func (t *Talks) outWords(party string, excluded bool) string {
	if excluded {
		return t.w.Do([]string{party}, "was", "were") + " excluded"
	}
	return t.w.Do([]string{party}, "is", "are") + " no longer bound"
}
