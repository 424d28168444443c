package briefing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/text"
)

// This file quotes what may be limits, and stands only in the analyst's words. A party's version has none.

// hasUnread reports whether there are such words. Then no sentence may say that a limit is missing.
func (t *Talks) hasUnread() bool { return len(t.s.Unread) > 0 }

// stands reports whether some words are what a paper says on their article.
func (t *Talks) stands(u model.Unread, p *paper) bool {
	if u.Party == "" {
		return u.Heading == p.title
	}
	return u.Heading == tabled.OfPosition && u.Party == t.author(p)
}

// unreadIn quotes what a paper says on an article in words that were not read whole, or returns "".
func (t *Talks) unreadIn(p *paper, term string) string {
	i := slices.IndexFunc(t.s.Unread, func(u model.Unread) bool { return u.Term == term && t.stands(u, p) })
	if i < 0 {
		return ""
	}
	return text.Quoted(t.s.Unread[i].Words)
}

// asWritten returns a party's words for the number of its paper, if they are a bound such as "At least 60%", or "".
func (t *Talks) asWritten(p *paper, term string) string {
	if t.author(p) == "" {
		return ""
	}
	words, isBound := positions.WordsFor(feasible.PartyOf(t.s, t.author(p)).Written[term], feasible.ValueIn(p.text, term))
	return terse.Only(isBound, words)
}

// unreadNeeds returns the titles of the articles on which a party's position has a red line that was not read.
// That can be because of the other cells of the row, so its version words it like one that was.
func unreadNeeds(s *model.Scenario, party string) map[string]bool {
	titles := map[string]bool{}
	for _, u := range s.Unread {
		if u.Party == party && u.Heading == tabled.OfPosition && u.Term != "" && positions.HasRedLine(u.Words) {
			titles[s.Charter.Term(u.Term).Name()] = true
		}
	}
	return titles
}

// unreadNotes tells the sender of a party's version what it has of the unread words of its papers and of the reader's position.
func (t *Talks) unreadNotes(reader string, version []terms.Term) (all []string) {
	for _, p := range terse.Filter(t.papers, func(p *paper) bool { return !p.plan.Working || p.holder == reader }) {
		for _, x := range t.s.Charter.Terms {
			words, value := t.unreadIn(p, x.ID), feasible.ValueIn(p.text, x.ID)
			if words == "" {
				continue
			}
			shown := labelIn(version, &x, value)
			isOwn := p.holder == reader && value != nil
			isWritten := x.Kind == terms.KindQuantity && feasible.PartyOf(t.s, reader).Written[x.ID] != nil
			cell := "Warning: " + words + " in " + t.named(p) + ", on " + t.article(x.ID) + ", "
			switch {
			case isOwn && (x.Kind != terms.KindQuantity || isWritten):
			case shown == "":
				all = append(all, cell+"was only partly read, so this copy does not have these words.")
			case strings.EqualFold(text.Quoted(shown), words):
				all = append(all, cell+"may be a limit. It was read as a value, so this copy has these words.")
			default:
				all = append(all, cell+"was only partly read, so this copy has only "+text.Quoted(shown)+".")
			}
		}
	}
	return all
}

// labelIn returns the title of an option if a party's version has it, or "". value can be nil.
func labelIn(version []terms.Term, x *terms.Term, value *terms.Value) string {
	if value == nil || value.Kind != terms.KindChoice {
		return ""
	}
	label := x.Label(*value)
	hasIt := slices.ContainsFunc(version, func(y terms.Term) bool {
		return y.Name() == x.Name() && (slices.Contains(y.Titles, label) || slices.Contains(y.Options, label))
	})
	return terse.Only(hasIt, label)
}

// unreadWarning says that an answer does not rest on them. It returns "" if there are none.
func (t *Talks) unreadWarning() string {
	n := len(t.s.Unread)
	return terse.Only(n > 0, "This answer leaves out "+counted(n, "remark")+" that Parley could not read, and that may "+terse.Plural(n, "be a limit.", "be limits."))
}

// unread returns them by article, and by the names of their parties.
func (t *Talks) unread() []doc.Block {
	if !t.hasUnread() {
		return nil
	}
	rows := map[string][][]doc.Text{}
	all := slices.Clone(t.s.Unread)
	place := func(party string) int {
		return slices.IndexFunc(t.s.Parties, func(p model.Party) bool { return p.Capital == party })
	}
	slices.SortStableFunc(all, func(a, b model.Unread) int { return cmp.Compare(place(a.Party), place(b.Party)) })
	for _, u := range all {
		whose := strings.Join(filled(terse.Only(u.Party != "", t.w.Name(u.Party)), text.OneLine(u.Heading)), ": ")
		rows[u.Term] = append(rows[u.Term], []doc.Text{doc.In(doc.Plain, whose), doc.In(doc.Plain, text.Quoted(text.OneLine(u.Words)))})
	}
	table := &doc.Table{Head: []string{"Term", "Cell", "Words"}, Widths: []int{26, 28, 46}}
	for _, x := range append(slices.Clip(t.s.Charter.Terms), terms.Term{Title: "Other"}) {
		if number, title := matrix.Split(&x); rows[x.ID] != nil {
			table.Groups = append(table.Groups, doc.Group{Number: number, Title: doc.In(doc.Bold, title), Rows: rows[x.ID]})
		}
	}
	return []doc.Block{heading("Not read", "in the author's words; nothing is computed from them"), table}
}

// unreadFacts adds them to what is compared with another round, but not those that were read as a value there.
func (t *Talks) unreadFacts(l *factList, other *Talks) {
	words := map[model.Unread][]string{}
	var cells []model.Unread
	for _, u := range t.s.Unread {
		wasValue := func(p *paper) bool {
			return other.stands(u, p) && other.value(u.Term, feasible.ValueIn(p.text, u.Term)) == text.Quoted(u.Words)
		}
		if slices.ContainsFunc(other.papers, wasValue) {
			continue
		}
		cell := model.Unread{Party: u.Party, Term: u.Term, Heading: u.Heading}
		if words[cell] == nil {
			cells = append(cells, cell)
		}
		words[cell] = append(words[cell], text.Quoted(u.Words))
	}
	for _, cell := range cells {
		subject := filled(terse.Only(cell.Party != "", t.w.Name(cell.Party)))
		if cell.Term != "" {
			subject = append(subject, t.article(cell.Term))
		}
		l.of(Change{Kind: OfPositions, Party: cell.Party, Term: cell.Term}, "unread "+cell.Party+" "+cell.Term, text.UpperFirst(cmp.Or(strings.Join(subject, " on "), "the file")))
		l.add("unread words"+terse.Only(cell.Heading != "", " under "+text.Quoted(cell.Heading)), words[cell], strings.Join(words[cell], ", "))
	}
}
