package briefing

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	doc "github.com/parley-sim/parley/sim/internal/document"
	"github.com/parley-sim/parley/sim/internal/feasible"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/internal/standing"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/text"
)

// concessions says what a deal would take. Concessions are counted, never weighed.
func (a *asking) concessions(p *feasible.Prospect) string {
	var out []string
	if p.LeftOut != nil {
		out = each(filter(p.LeftOut.Changes, func(c feasible.Change) bool { return c.To == nil }), func(c feasible.Change) string { return c.Term })
	}
	inClash := func(id string) bool {
		return slices.ContainsFunc(p.Clashes, func(c feasible.Clash) bool { return slices.Contains(c.Terms, id) })
	}
	if slices.ContainsFunc(out, inClash) { // on the others, a value serves as well
		out = filter(out, inClash)
	}
	leftOut := a.articles(out...) + standing.Plural(len(out), " is", " are") + " left out"
	switch {
	case len(p.Ways) > 0:
		return "It takes " + fewest(p) + only(out != nil, ", or "+leftOut) + "."
	case out != nil:
		return "A text could pass if " + leftOut + "."
	case len(a.s.Requirements) > 0:
		return "No text both keeps to the links between articles and gets the answers that the rule needs."
	}
	return "No text gets the answers that the rule needs. " + a.rule(a.drafts[0])
}

func fewest(p *feasible.Prospect) string {
	return only(!p.Fewest, "at most ") + counted(len(p.Ways[0].Limits), "concession")
}

// doubts says how many limits decide, and whether a deal exists without the unsure ones.
func doubts(p *feasible.Prospect) string {
	n, unsure := len(p.Decisive), count(p.Decisive, func(l feasible.Limit) bool { return l.Unsure })
	without := only(p.WithoutUnsure, ", and a deal would exist without "+standing.Plural(unsure, "it", "them"))
	switch {
	case n == 0 || unsure == 0 && n == p.Limits:
		return ""
	case unsure == 0:
		return fmt.Sprintf("%s of the %s limits %s this.", text.UpperFirst(standing.Number(n)), standing.Number(p.Limits), standing.Plural(n, "decides", "decide"))
	case n == 1:
		return "The limit that decides this is unsure" + without + "."
	}
	return fmt.Sprintf("%s of the %s limits that decide this %s unsure%s.", text.UpperFirst(standing.Number(unsure)), standing.Number(n), standing.Plural(unsure, "is", "are"), without)
}

// giveWay adds a row for each clash, with a column for each party that could give way.
func (a *asking) giveWay(p *feasible.Prospect) {
	if len(p.Clashes) == 0 || len(p.Ways) == 0 {
		return
	}
	var heads []string
	for _, c := range p.Clashes {
		for _, o := range c.Either {
			heads = append(heads, a.ifGivesWay(o))
		}
	}
	slices.SortFunc(heads, func(x, y string) int { return strings.Compare(strings.ToLower(x), strings.ToLower(y)) })
	heads = slices.Compact(heads)
	table := Table{Title: "What must give way", Note: fewest(p), Alarm: true, Head: []string{"Article", "Who", "What this opens"}, widths: []int{28, 27, 45}}
	columns := len(heads) < mostColumns
	if columns {
		table.Head, table.widths, table.names = append(table.Head[:1], heads...), widths(28, len(heads)), len(heads)
	}
	for _, c := range p.Clashes {
		row := a.clash(c)
		row.Cells = make([]Cell, len(table.Head)-1)
		for _, o := range c.Either {
			cell := a.opening(p, o)
			if !columns {
				row.Cells = []Cell{{Text: a.ifGivesWay(o)}, cell}
				table.Rows = append(table.Rows, row)
			} else if old := &row.Cells[slices.Index(heads, a.ifGivesWay(o))]; old.Text == "" {
				*old = cell
			} else {
				old.Text, old.Note, old.asks = old.Text+" — or — "+cell.Text, strings.Join(slices.Compact(filled(old.Note, cell.Note)), "; "), old.asks || cell.asks
			}
		}
		if columns {
			table.Rows = append(table.Rows, row)
		}
	}
	if a.Tables = append(a.Tables, table); len(p.Clashes) > 1 {
		a.Offers = append(a.Offers, a.pack(p.Ways))
	}
}

// widths divides what the first column leaves among n others.
func widths(first, n int) []int {
	return append([]int{first}, slices.Repeat([]int{(100 - first) / max(n, 1)}, n)...)
}

func (t *Talks) yielding(limits []feasible.Limit) []string {
	return t.alphabetical(each(limits, func(l feasible.Limit) string { return l.Capital }))
}

func (a *asking) ifGivesWay(o feasible.Opening) string {
	who := a.yielding(o.Limits)
	if len(who) > mostColumns*2 {
		return "If " + standing.Number(len(who)) + " parties give way"
	}
	return "If " + a.w.DoAmid(who, "gives way", "give way")
}

// clash returns the beginning of a clash's row.
func (a *asking) clash(c feasible.Clash) Row {
	switch len(c.Terms) {
	case 0:
		return Row{Title: "The points", Note: "Each text is below a walk-away."}
	case 1:
	default:
		return Row{Term: c.Terms[0], Title: text.UpperFirst(a.articles(c.Terms...)) + " together"}
	}
	article := a.table.Article(c.Terms[0])
	row := Row{Term: article.ID, Number: article.Number, Title: article.Heading}
	if g := c.Gap; g != nil {
		row.Note = "The gap: " + article.Bare().Label(a.w, &g.Low) + " to " + article.Label(a.w, &g.High)
	}
	return row
}

// opening writes what some concessions open, and which of them concern an unsure limit.
func (a *asking) opening(p *feasible.Prospect, o feasible.Opening) Cell {
	var parts, doubts []string
	for _, c := range o.Opens {
		parts = append(parts, only(len(o.Opens) > 1, a.table.Article(c.Term).Short()+": ")+a.to(c))
	}
	for _, l := range o.Limits {
		if l.Kind == feasible.WalkAway {
			parts = append(parts, text.UpperFirst(a.falls(l)))
		}
		if l.Unsure {
			must := map[feasible.Kind]string{feasible.RedLine: " must refuse this", feasible.Need: " must insist", feasible.WalkAway: " would walk away"}[l.Kind]
			doubts = append(doubts, "unsure: ask whether "+a.amid(l.Capital)+must)
		}
	}
	if len(o.Limits) > 1 {
		parts = append(parts, "that is "+counted(len(o.Limits), "concession"))
	}
	cell := Cell{Text: strings.Join(parts, "; "), Note: strings.Join(slices.Compact(doubts), "; "), style: doc.Bold, asks: true}
	if i := slices.IndexFunc(p.Ways, func(w feasible.Way) bool {
		return !slices.ContainsFunc(o.Limits, func(l feasible.Limit) bool {
			return !slices.ContainsFunc(w.Limits, func(x feasible.Limit) bool { return x.Capital == l.Capital && x.Kind == l.Kind && x.Index == l.Index })
		})
	}); i >= 0 {
		cell.Set = setOf(&p.Ways[i].Deal)
	}
	return cell
}

func (a *asking) falls(l feasible.Limit) string {
	return a.w.WhoseAmid(l.Capital) + " walk-away would have to fall from " + l.From.String() + " to " + l.To.String()
}

// to writes the values that serve for an article.
func (a *asking) to(c feasible.Change) string {
	switch article := a.table.Article(c.Term); {
	case c.To == nil:
		return "left out"
	case len(c.Either) == 0:
		return article.Label(a.w, c.To)
	default:
		return article.Either(a.w, c.Either)
	}
}

func setOf(d *feasible.Deal) map[string]string {
	set := map[string]string{}
	for _, c := range d.Changes {
		if set[c.Term] = ""; c.To != nil {
			set[c.Term] = scenarios.WriteValue(*c.To)
		}
	}
	return set
}

// pack writes one way through all clashes: if there is one, a way in which several sides give way.
func (a *asking) pack(ways []feasible.Way) Offer {
	way := ways[max(0, slices.IndexFunc(ways, func(w feasible.Way) bool { return len(a.yielding(w.Limits)) > 1 }))]
	var parts []string
	for _, id := range a.yielding(way.Limits) {
		var on []string
		for _, l := range filter(way.Limits, func(l feasible.Limit) bool { return l.Capital == id }) {
			if l.Kind == feasible.WalkAway {
				on = append(on, "its walk-away (down to "+l.To.String()+")")
			}
			for _, x := range l.Tests {
				on = append(on, a.articles(x.Term)+" ("+a.table.Article(x.Term).Label(a.w, matrix.ValueIn(way.Text, x.Term))+")")
			}
		}
		parts = append(parts, a.amid(id)+" would give way on "+text.Join(slices.Compact(on), "and"))
	}
	s := "One package" + only(len(parts) > 1, " in which the sides share the concessions") + ": " + strings.Join(parts, "; ") + "."
	for _, c := range filter(way.Changes, func(c feasible.Change) bool { return c.Untried }) {
		s += " It also has " + text.Quoted(a.table.Article(c.Term).Label(a.w, c.To)) + " in " + a.articles(c.Term) + ", which is in no draft and passes only because no objection is recorded."
		break // the table of questions has them all
	}
	return Offer{Text: s, Set: setOf(&way.Deal)}
}

// nearest adds the changes that would let a draft pass.
func (a *asking) nearest(p *feasible.Prospect) {
	deal, from := p.Nearest, a.draftOf(p.Nearest)
	table := Table{Title: "The nearest deal", Note: counted(len(deal.Changes), "change") + " to " + a.named(from), Head: []string{"Article", "From", "To"}, widths: []int{28, 30, 42}}
	var changed []string
	for _, c := range deal.Changes {
		article, to := a.table.Article(c.Term), Cell{Text: a.to(c), style: doc.Bold}
		if c.Untried {
			to.Note, to.asks = only(len(c.Either) > 1, article.Label(a.w, c.To)+" is ")+"in no draft: it passes only because no objection is recorded", true
		}
		table.Rows, changed = append(table.Rows, Row{Term: c.Term, Number: article.Number, Title: article.Heading, Cells: []Cell{{Text: article.Label(a.w, c.From)}, to}}), append(changed, c.Term)
	}
	a.Tables = append(a.Tables, table)
	a.Offers = append(a.Offers, Offer{Text: "The nearest deal", Set: setOf(deal), inTable: true})
	if a.tab && !a.s.Bargains() && p.ForAll != nil && len(p.ForAll.Changes) == 1 && p.ForAll.Changes[0].To != nil {
		a.say("Press a value with ✓, and no known limit stands in the way.")
	} else if named := a.articles(changed...); len(named) <= 60 {
		a.say(text.UpperFirst(a.named(from)) + " could pass with " + standing.Plural(len(changed), "a change", "changes") + " to " + named + ".")
	} else {
		a.say(text.UpperFirst(a.named(from)) + " could pass with the changes below.")
	}
	if n := len(deal.Refusing); n > mostColumns {
		a.say(text.UpperFirst(standing.Number(n)) + " parties would still refuse it, and be outvoted.")
	} else if n > 0 {
		a.say(a.names(deal.Refusing...) + " would still refuse it, and be outvoted.")
	}
	a.say(a.firstTrade(p.Parties, from))
	if !a.tab {
		a.say(a.margin(p))
	}
}

// margin names the walk-away that has the least room to rise before no deal is left.
func (a *asking) margin(p *feasible.Prospect) string {
	all := p.Margins()
	if len(all) == 0 {
		return ""
	}
	m := all[0]
	return fmt.Sprintf("The narrowest margin is %s: a deal remains while its walk-away, now %s, is at most %s%s.", a.w.WhoseAmid(m.Capital), m.WalkAway, m.BreakEven, only(!m.Exact, ", and perhaps beyond"))
}

// firstTrade tells the first limit across articles that a paper crosses. It can be "".
func (t *Talks) firstTrade(parties []string, p *paper) string {
	for _, id := range parties {
		if lines := filter(policy.Assess(t.s, id, p.text).RedLines, matrix.SpansArticles); lines != nil {
			return t.trade(id, lines[0])
		}
	}
	return ""
}

// trade tells a red line on two articles as a trade: the party takes one value only with another.
func (t *Talks) trade(party string, line []terms.Test) string {
	if len(line) == 2 {
		var sides [2]string
		for i, test := range line {
			a := matrix.Alone(t.s.Charter.Term(test.Term), line[i:i+1])
			values := filter(a.Choices, func(c matrix.Choice) bool { return test.Holds(matrix.With(nil, a.ID, &c.Low)) == (i == 0) })
			if len(values) > 0 && a.ListsAll() {
				sides[i] = t.articles(a.ID) + " as " + text.Quoted(a.Either(t.w, values))
			}
			if len(values) == 1 && values[0].Low.Equal(terms.Flag(true)) {
				sides[i] = t.articles(a.ID)
			}
		}
		if sides[0] != "" && sides[1] != "" {
			return t.names(party) + " would take " + sides[0] + " only with " + sides[1] + "."
		}
	}
	return t.names(party) + " would refuse " + t.w.Limit(line) + "."
}
