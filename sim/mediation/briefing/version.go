package briefing

import (
	"context"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// writeVersion writes a party's version. All that it reads is free of the others' secrets: see playFor.
func writeVersion(ctx context.Context, s *model.Scenario, o Options) (*Briefing, error) {
	cut, err := leaveOut(s, o)
	if err != nil {
		return nil, err
	}
	versions, err := playFor(ctx, cut.Scenario, o)
	if err != nil {
		return nil, err
	}
	t := talksFor(cut.Scenario, o, versions) // for the notes to the sender, which compare it with the file
	if err := cut.check(t.book.File.Charter.Terms); err != nil {
		return nil, err
	}
	title, notice := "Briefing for all parties", "Contains no party’s limits"
	if o.Reader != model.Everyone {
		title, notice = "Briefing for "+t.amid(o.Reader), "Confidential: contains "+Whose(s, o.Reader)+" limits"
	}
	whole, err := Play(ctx, s)
	if err != nil {
		return nil, err
	}
	unredacted, played, err := playUnredacted(ctx, s, o)
	if err != nil {
		return nil, err
	}
	if !o.RoleSheet { // a role sheet shows no votes
		if err := CheckVotes(ctx, s, played, nil); err != nil {
			return nil, err
		}
	}
	unread := whole.unreadNotes(o.Reader, t.book.File.Charter.Terms)
	list := outgoing(versions[len(versions)-1], o)
	b, roleRule := &Briefing{Texts: list.Texts, Rows: list.Rows, Words: list.Words}, ""
	b.Notes = slices.Concat(list.Notes, t.warnings(unredacted, whole), t.staleWarnings(), unread)
	caveats := append(withoutFaults(s), t.caveat(s, "")...)
	if o.RoleSheet {
		caveats = t.caveat(s, "") // a role sheet has nothing of the script
		roleRule = Rule(t.w, &s.Charter, s.Plans[0].Draft.Procedure, s.Plans[0].Draft.Terms) + "."
		b.Notes = []string{"This is a role sheet, so it lists every term and value, and does not show the script."}
	}
	if caveat := faultsCaveat(s); caveat != "" {
		b.Texts = append(b.Texts, "Caveat: "+caveat)
	}
	sent := talksFor(cut.Scenario, o, report.WithoutIDs(versions...))
	b.Document = sent.document(title, notice, [][]doc.Block{sent.forParty(roleRule, caveats)})
	return b, ctx.Err()
}

// forParty returns the first part of a party's version. With the rule of a class, it is a role sheet.
func (t *Talks) forParty(roleRule string, caveat []doc.Block) []doc.Block {
	own, answer := feasible.PartyOf(t.assumed, t.reader), t.passed()
	if roleRule != "" {
		answer.Headline = "Role sheet"
	} else if t.hasOverview() {
		answer = t.afterOverview(Answer{})
		answer.say(terse.Only(t.saidOnly, onlyMadeMoves))
	}
	if own.WalkAway != nil {
		answer.say(t.w.Do([]string{t.reader}, "walks", "walk") + " away below " + text.Points(*own.WalkAway) + ".")
	}
	page := append([]doc.Block{t.above(t.title())}, answer.blocks(true)...)
	section := func(title string, table *doc.Table) {
		if table != nil && len(table.Groups) > 0 {
			page = append(page, heading(title, ""), table)
		}
	}
	for i, brief := range []string{t.s.Brief, own.Brief} {
		if paragraphs := terse.Each(wording.Paragraphs(brief), func(p string) doc.Block { return doc.Say(doc.Prose, p) }); len(paragraphs) > 0 {
			page = append(append(page, heading([]string{"What everyone knows", t.w.Whose(t.reader) + " brief"}[i], "")), paragraphs...)
		}
	}
	page = slices.Concat(page, caveat, t.happened(), t.otherMoves())
	section("The plans"+terse.Only(!t.saidOnly, ", with simulated votes"), t.papersTable(t.openPapers()))
	section("As we understand your position", t.ownLimits(own))
	if len(own.Scores) > 0 || roleRule != "" {
		section("The terms and their values", t.scoreSheet(own))
	}
	holds := "For the other parties, this briefing shows only what they said. A party need not cite every term that it objects to."
	if roleRule != "" {
		holds = "This briefing omits the other parties’ limits, points and briefs."
	} else if !t.saidOnly {
		holds += " A vote marked “would” is simulated: nobody has said it."
	}
	notes := filled(terse.Only(t.s.Basis != "", t.s.Basis+"."), holds, roleRule, strings.Join(t.rules(), " "), strings.Join(t.links(), " "))
	return append(page, heading("What this rests on", ""), doc.List(notes))
}

const onlyMadeMoves = "This counts only the moves that were made."

// passed is the answer in a party's version: what the table has seen. An overview replaces it if there is one.
func (t *Talks) passed() Answer {
	var a Answer
	if signed := terse.Filter(t.papers, t.isSigned); signed != nil {
		a.Headline = t.adopted(signed)
		a.say(onlyMadeMoves)
		return a
	}
	if adopted := terse.Filter(t.papers, func(p *paper) bool { return p.agreement() != nil }); adopted != nil {
		a.Headline = "With the simulated votes, " + t.allNamed(adopted, "and") + " would be adopted."
		return a
	}
	a.Headline = nonePassed(len(t.papers))
	a.say(terse.Only(t.saidOnly && len(t.papers) > 0, onlyMadeMoves))
	return a
}

// warnings tells the sender of a party's version where the run with all policies ends otherwise.
// The version itself must not depend on that. It compares the version's run before redaction, because a
// placeholder for a value or for a plan's id is no other outcome.
func (t *Talks) warnings(unredacted *report.Run, whole *Talks) (all []string) {
	book := bookFor(unredacted, false)
	for _, p := range whole.papers {
		here, there := viewIn(book, p.plan.ID), viewIn(whole.book, p.plan.ID)
		isInCopy := here.Version > 0 || t.s.Plan(p.plan.ID) != nil
		if p.plan.Working || p.from != nil {
			continue
		}
		withPolicies := "With all policies, it " + fateIn(whole.book, p.plan.ID, true) + "."
		if !isInCopy {
			if isRefusedIn(book, p.plan.ID) {
				all = append(all, refusedNote(whole.named(p), there.Version > 0, withPolicies))
			}
			continue
		}
		told := here.Outcome != terms.Open && here.Outcome != terms.Lapsed || there.Agreement != nil
		if told && !sameEnding(&here, &there) {
			all = append(all, "Note that the outcome differs: in this copy, "+whole.named(p)+" "+
				fateIn(book, p.plan.ID, false)+". "+withPolicies)
		}
	}
	return all
}

// refusedNote tells the sender that a party's version lacks a plan whose proposal the rules refuse.
func refusedNote(plan string, policiesAllowIt bool, withPolicies string) string {
	note := "Note that this copy leaves out " + plan + ", because the rules refuse its proposal"
	if policiesAllowIt {
		return note + " if only the moves in this copy count. " + withPolicies
	}
	return note + "."
}
