package briefing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	doc "github.com/parley-sim/parley/sim/internal/document"
	"github.com/parley-sim/parley/sim/internal/feasible"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/internal/standing"
	"github.com/parley-sim/parley/sim/report/text"
)

// Answer says whether the parties have a deal, or can have one. It is the top of page 1 and of the
// workbench.
type Answer struct {
	Headline string   `json:"headline,omitempty"` // "": the verdict on the draft is all that is known
	Lead     []Phrase `json:"lead,omitempty"`
	Tables   []Table  `json:"tables,omitempty"`
	Offers   []Offer  `json:"offers,omitempty"`
}

// Phrase is a part of the lead. If it names an article, Term is its id.
type Phrase struct {
	Text string `json:"text"`
	Term string `json:"term,omitempty"`
	bold bool
}

// Table has one cell less in each row than its head has titles.
type Table struct {
	Title string   `json:"title"`
	Note  string   `json:"note,omitempty"`
	Alarm bool     `json:"alarm,omitempty"`
	Head  []string `json:"head"`
	Rows  []Row    `json:"rows"`

	widths []int // in percent
	names  int   // so many of the last titles name parties
}

// Row is about an article, a step or an incident.
type Row struct {
	Term   string `json:"term,omitempty"`
	Number string `json:"number,omitempty"`
	Title  string `json:"title"`
	Note   string `json:"note,omitempty"`
	Cells  []Cell `json:"cells"`

	style doc.Style
}

// Cell has some words, and a note below them.
type Cell struct {
	Text string            `json:"text"`
	Note string            `json:"note,omitempty"`
	Set  map[string]string `json:"set,omitempty"` // see Offer

	style doc.Style
	asks  bool // the note is a question to a party
}

// Offer is a text that can pass.
type Offer struct {
	Text string            `json:"text"`
	Set  map[string]string `json:"set"` // its changes to the draft, as a file writes them; "" leaves an article out

	inTable bool // a table says the same
}

func (a *Answer) say(sentences ...string) {
	for _, s := range filled(sentences...) {
		a.Lead = append(a.Lead, Phrase{Text: s + " "})
	}
}

// asking is a question about some rival drafts.
type asking struct {
	*Talks
	Answer
	drafts []*paper // the papers that the answer is about
	table  *matrix.Table
	tab    bool // the workbench asks, about one plan; it has a verdict of its own, and no time to lose
}

// Answer returns the answer for the tab of a plan in the workbench. The table has its articles.
func (t *Talks) Answer(plan string, table *matrix.Table) Answer {
	p := t.current(plan)
	a := &asking{Talks: t, drafts: []*paper{p}, table: table, tab: true}
	rivals := filter(t.papers, func(x *paper) bool { return x != p && x.from == nil && matrix.AreRivals(p.text, x.text) })
	signed := filter(rivals, func(x *paper) bool { return t.isSigned(x) && !standing.IsOver(x.agreement()) })
	switch {
	case p.agreement() != nil:
		a.adopted(p)
	case len(signed) > 0 && !p.plan.Working:
		a.adopted(signed[len(signed)-1])
	case table.HasLimits():
		a.search(feasible.FindFor(t.s, t.draft(p), each(rivals, t.draft)...))
	}
	return a.Answer
}

// answer returns the answer for a family of drafts, in a briefing.
func (t *Talks) answer(f *family) Answer {
	a := &asking{Talks: t, drafts: f.drafts(), table: t.matrixOf(f)}
	if adopted := f.adopted(); len(adopted) > 0 {
		a.adopted(t.foremost(adopted))
		return a.Answer
	}
	if a.table.HasLimits() {
		a.search(t.prospectOf(f))
	}
	if a.Headline == "" {
		a.verdict(a.drafts[len(a.drafts)-1])
	}
	for _, p := range f.papers {
		if p.agreement() != nil {
			a.say(text.UpperFirst(t.named(p)) + only(p.from == nil, ", a working text,") + " would be adopted." + only(p.from != nil, " That is no forecast."))
		}
	}
	return a.Answer
}

// overall returns the answer of page 1, and the family that it is about. That is nil without plans.
func (t *Talks) overall() (Answer, *family) {
	all := t.families()
	if len(all) == 0 {
		return Answer{Headline: "Nobody has proposed anything."}, nil
	}
	var adopted []*paper
	for _, f := range all {
		adopted = append(adopted, f.adopted()...)
	}
	f := all[0]
	if len(adopted) > 0 {
		first := t.foremost(adopted)
		f = all[slices.IndexFunc(all, func(f *family) bool { return slices.Contains(f.papers, first) })]
	}
	answer := t.answer(f)
	if len(all) > 1 && len(adopted) == 0 && t.matrixOf(f).HasLimits() { // the others can have another answer
		answer.Lead = append([]Phrase{{Text: "This is about " + text.Quoted(titles(f.drafts())) + ". "}}, answer.Lead...)
	}
	return answer, f
}

// verdict begins the answer with how the vote on a paper stands, since the limits do not decide it.
func (a *asking) verdict(p *paper) {
	rest := a.Lead
	if a.Lead = nil; p.view == nil {
		a.Headline, a.Lead = "No draft is proposed yet.", rest
		if p.superseded {
			a.Headline = "No draft has passed."
		}
		return
	}
	all := a.standings(p)
	a.Headline = a.book.Verdict(p.view, all, true, standing.Style{Roomy: true})
	a.Lead = []Phrase{{Text: p.title, bold: true}, {Text: " " + a.fate(p) + ". "}}
	for _, x := range all {
		if x.Is == standing.AcceptsIf {
			a.say(a.w.Do([]string{x.Party}, "accepts", "accept") + " if " + a.book.Detail(x) + ".")
		}
	}
	a.Lead = append(a.Lead, rest...)
}

// fate writes what has become of a proposed paper, as a predicate: "has lapsed", "would be rejected".
func (t *Talks) fate(p *paper) string {
	switch state := t.book.Outcome(p.view); {
	case p.view.Outcome == terms.Open:
		return "is still open"
	case t.book.IsSimulated(p.view):
		return state
	case p.view.Outcome == terms.Lapsed || standing.IsOver(p.agreement()):
		return "has " + state
	default:
		return "is " + state
	}
}

// search words what the limits allow.
func (a *asking) search(p *feasible.Prospect) {
	if len(p.Blocked) == 0 {
		a.prospect(p)
		return
	}
	// The script or a fixed answer is in the way, so the verdict stays the headline.
	if p.Unblocked == nil || p.Unblocked.CanPass && len(p.Unblocked.Nearest.Changes) == 0 {
		return
	}
	who := a.amid(each(p.Blocked, func(x feasible.Stand) string { return x.Capital })...)
	a.prospect(p.Unblocked)
	if a.Lead = nil; p.Unblocked.CanPass {
		a.say("With the consent of " + who + ", a deal would be " + distance(p.Unblocked.Nearest) + " away.")
	} else {
		a.say("Even with the consent of "+who+", no deal would be within these limits.", a.concessions(p.Unblocked))
	}
	a.Headline = ""
}

func (a *asking) prospect(p *feasible.Prospect) {
	switch {
	case !p.CanPass:
		if a.Headline = "No deal exists within these limits."; !p.Exact {
			a.Headline = "No deal was found within these limits."
		}
		a.say(a.concessions(p), doubts(p))
		a.giveWay(p)
	case len(p.Nearest.Changes) > 0:
		a.Headline = "A deal is " + distance(p.Nearest) + " away."
		a.nearest(p)
	case a.draftOf(p.Nearest).view == nil:
		a.Headline = "No known limit stands in the way."
		a.say(text.UpperFirst(a.named(a.draftOf(p.Nearest)))+" could pass as it is.", a.unknown(a.draftOf(p.Nearest)))
	default:
		a.say(only(!a.tab, "No known limit keeps "+a.named(a.draftOf(p.Nearest))+" from passing."))
	}
}

func distance(d *feasible.Deal) string {
	return only(!d.Fewest && len(d.Changes) > 1, "at most ") + counted(len(d.Changes), "change")
}

// draftOf returns the paper that a deal changes.
func (a *asking) draftOf(d *feasible.Deal) *paper {
	return a.drafts[max(0, slices.IndexFunc(a.drafts, func(p *paper) bool { return p.plan.ID == d.Plan }))]
}

// unknown says whose positions on a paper nobody has recorded. It can be "".
func (t *Talks) unknown(p *paper) string {
	var who, articles []string
	alike := true
	for _, x := range t.standings(p) {
		if x.Is == standing.NoKnownObjection {
			alike = alike && (who == nil || slices.Equal(articles, x.Unknown))
			who, articles = append(who, x.Party), x.Unknown
		}
	}
	on := text.Count(len(articles), "article")
	if named := t.articles(articles...); len(named) <= 60 {
		on = named
	}
	switch {
	case who == nil:
		return ""
	case len(who) == 1:
		return t.w.Whose(who[0]) + " position on " + on + " is unknown."
	case len(who) > mostColumns:
		return "Some positions of " + standing.Number(len(who)) + " parties are unknown."
	case alike:
		return "The positions of " + t.amid(who...) + " on " + on + " are unknown."
	}
	return "Some positions of " + t.amid(who...) + " are unknown."
}

// blocks returns an answer for a document.
func (a *Answer) blocks() (all []doc.Block) {
	var lead doc.Text
	for i, x := range a.Lead {
		if i == len(a.Lead)-1 {
			x.Text = strings.TrimSuffix(x.Text, " ")
		}
		lead = lead.And(map[bool]doc.Style{true: doc.Bold}[x.bold], x.Text)
	}
	all = []doc.Block{doc.Say(doc.Headline, a.Headline), doc.Paragraph{Kind: doc.Lead, Text: lead}}
	for _, x := range a.Tables {
		all = append(all, x.blocks()...)
	}
	for _, o := range a.Offers {
		if !o.inTable {
			all = append(all, doc.Say(doc.Prose, o.Text))
		}
	}
	return all
}

func (x *Table) blocks() []doc.Block {
	t := &doc.Table{Head: x.Head, Widths: x.widths, Names: x.names, Roomy: true}
	for _, r := range x.Rows {
		cells := each(r.Cells, func(c Cell) doc.Text {
			return doc.In(c.style, c.Text).And(cmp.Or(map[bool]doc.Style{true: doc.Ask}[c.asks], doc.Below), c.Note)
		})
		t.Groups = append(t.Groups, doc.Group{Alarm: x.Alarm, Number: r.Number, Title: doc.In(r.style, r.Title).And(doc.Below, r.Note), Rows: [][]doc.Text{cells}})
	}
	return []doc.Block{heading(x.Title, x.Note), t}
}

func heading(title, note string) doc.Paragraph {
	return doc.Paragraph{Kind: doc.Heading, Text: doc.In(doc.Plain, title).And(doc.Muted, only(note != "", " · "+note))}
}
