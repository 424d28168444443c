// Package briefing writes what is handed to somebody who was not at the screen: the briefing, a
// party's version of it, the spreadsheet, and what moved since an earlier round. It also gives the
// workbench the answer at the top of its page.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
//
// A briefing has two parts, which share no sentence. "What happened" rests on the record (happened.go).
// "What could pass" words what package feasible finds (couldpass.go); analyze and why print it too
// (summary.go). docs/analysts/briefings.md says how what is said, assumed and computed is told apart.
//
// A briefing takes no side. If there are several plans, it begins with the overview of them all (several.go),
// which analyze prints too (review.go). Renaming a party changes
// only its name and its place in alphabetical lists. Only a simulated run can depend on the order of the
// file: where a policy's veto races with the last consent, or where bargainers take turns. No table is
// shortened to fit a page.
//
// The matrix does not judge a range by one of its numbers. Beside "3,000 or less", the cell of a party
// that accepts only 0 reads "suits: 0". A cell that begins with "only with" is a trade: the party accepts
// the value only in return for something else. The mediator's briefing omits no red line or need. Those that
// fit no table, such as one on a term that an amendment removed, are under "Other assumed limits".
//
// A proposed plan is always printed as it was proposed. Private drafts, and versions that come from
// automated bargaining, are printed separately. If a plan has obligations, a calendar lists them.
// In "What to ask next", an asterisk marks a party whose own plan or assumed position has another value.
// A plan is a party's assumed position if it is a private draft that the script has that party propose.
package briefing

import (
	"context"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/model"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Options say for whom a briefing is written.
type Options struct {
	Reader    string          // "": the mediator; else the id of a capital, or [model.Everyone]
	Simulated bool            // a party's version also has the computed answers of the others
	RoleSheet bool            // a party's version has every term and value, and nothing of the script
	Since     *model.Scenario // the mediator's briefing begins with what moved since this scenario
	Without   []string        // the rows that a party's version leaves out
}

// Briefing is a document, and what its sender should know first.
type Briefing struct {
	*doc.Document
	Notes []string
	Texts []string // of a party's version: its title and other free text
	Rows  []string // of a party's version: the titles of the articles in it
	Words []string // of a party's version: the cells of others in it
}

// Write plays a scenario without machines and without programs, and writes its briefing.
func Write(ctx context.Context, s *model.Scenario, o Options) (*Briefing, error) {
	if o.Reader != "" {
		return writeVersion(ctx, s, o)
	}
	t, err := Play(ctx, s)
	if err != nil {
		return nil, err
	}
	d := t.document("Briefing for the mediator", "Confidential: contains every party’s limits", t.forMediator())
	end := t.description()
	if len(t.sources()) > shortSources {
		end = append(end, heading("Sources", ""), doc.List(terse.Each(t.s.Sources, text.OneLine)))
	}
	if last := len(d.Parts) - 1; last > 0 {
		d.Parts[last] = append(d.Parts[last], end...)
	} else if end != nil {
		d.Parts = append(d.Parts, end)
	}
	if o.Since != nil {
		old, err := Play(ctx, o.Since)
		if err != nil {
			return nil, err
		}
		d.Parts = slices.Insert(d.Parts, 0, t.whatMoved(compare(old, t)))
	}
	return &Briefing{Document: d, Notes: t.staleWarnings()}, ctx.Err()
}

// Whose says whose limits a reader gets: "every party’s", "Kyiv's", "nobody’s".
func Whose(s *model.Scenario, reader string) string {
	switch {
	case reader == "":
		return "every party’s"
	case reader == model.Everyone || !mayHaveLimits(s, reader):
		return "nobody’s"
	}
	return wording.WordsIn(s).WhoseAmid(reader)
}

// mayHaveLimits reports whether a file says anything of what a party wants, be it only in words.
func mayHaveLimits(s *model.Scenario, party string) bool {
	p := feasible.PartyOf(s, party)
	isUnread := slices.ContainsFunc(s.Unread, func(x model.Unread) bool { return x.Party == party })
	isInWords := isUnread || p.Brief != "" || p.Written != nil
	return isInWords || p.Policy != nil || p.Scores != nil || p.WalkAway != nil
}

// Play plays a scenario without machines: with its policies, and without. A capital that a program
// would play does only what the script says.
func Play(ctx context.Context, s *model.Scenario) (*Talks, error) {
	book, err := bookOf(ctx, withoutPrograms(s), s)
	if err != nil {
		return nil, err
	}
	return Of(ctx, book)
}

// Of returns the talks of a book that has taken the record of a run. It plays the scenario again
// without its policies, and tells the book which outcomes rest on them. A briefing states an outcome
// as a fact only if both runs have it.
func Of(ctx context.Context, book *standing.Book) (*Talks, error) {
	s := book.Scenario
	if !slices.ContainsFunc(s.Parties, func(p model.Party) bool { return p.Policy != nil }) {
		return newTalks(book, book), nil
	}
	bare := withParties(book.File, func(p *model.Party) { p.Policy = nil })
	alone, err := bookOf(ctx, bare, bare)
	if err != nil {
		return nil, err
	}
	return newTalks(book, alone), nil
}

// bookOf plays one scenario, and reads the record with what another assumes of the parties. The
// book lists capitals by name, so that no sentence shows the order of the file.
func bookOf(ctx context.Context, played, assumed *model.Scenario) (*standing.Book, error) {
	r, err := PlayScriptFirst(ctx, played)
	if err != nil {
		return nil, err
	}
	charter := &r.Record[0].Move.Charter
	*charter = new(feasible.CharterByName(*charter))
	book := standing.After(feasible.ByName(assumed), r)
	book.File = assumed
	return book, nil
}

// withParties returns a copy of a scenario without expectations, in which each party and its policy
// have been changed.
func withParties(s *model.Scenario, change func(*model.Party)) *model.Scenario {
	s = new(*s)
	s.Parties, s.Expect = slices.Clone(s.Parties), nil
	for i := range s.Parties {
		p := &s.Parties[i]
		if p.Policy != nil {
			p.Policy = new(*p.Policy)
		}
		change(p)
	}
	return s
}

// document adds the texts and the calendars to the first pages of a briefing.
func (t *Talks) document(title, notice string, parts [][]doc.Block) *doc.Document {
	d := &doc.Document{Title: title, Notice: notice, Foot: "Parley · " + t.s.ID + " · parties in alphabetical order", Parts: parts}
	if zone := t.s.Charter.Zone; zone != 0 {
		d.Foot += " · all times in " + zone.String()
	}
	var texts []doc.Block
	for _, f := range t.families() {
		texts = append(texts, t.texts(f)...)
	}
	if last := len(parts) - 1; last > 0 && doc.Lines(parts[last]...)+doc.Lines(texts...) <= doc.PageLines {
		d.Parts[last] = append(parts[last], texts...) // a short text shares the page of the matrix
	} else if texts != nil {
		d.Parts = append(d.Parts, texts)
	}
	var calendars []doc.Block
	for _, p := range t.papers {
		if len(p.plan.Draft.Steps) > 0 && !p.superseded && !t.hasToldSteps(p) {
			calendars = append(calendars, t.calendar(p)...)
		}
	}
	if calendars != nil {
		d.Parts = append(d.Parts, calendars)
	}
	return d
}

// Basis divides the line on what the limits rest on into its first sentence and the rest, both
// without a full stop.
func Basis(s *model.Scenario) (first, rest string) {
	first, rest, _ = strings.Cut(strings.TrimSuffix(text.OneLine(s.Basis), "."), ". ")
	return first, rest
}
