package briefing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/text"
)

// dealFrom returns the nearest deal to a paper. It is nil if there is none, or if it only steps around
// an objection.
func (t *Talks) dealFrom(p *paper) *feasible.Deal {
	d := t.prospectFrom(p).Supposed().Nearest
	if d == nil {
		return nil
	}
	if who, _ := d.Evades(); who != nil {
		return nil
	}
	return d
}

// nearest answers with the changes that would let the only draft pass, which is nobody's position.
func (q *question) nearest(d *feasible.Deal) {
	from, n := q.drafts[0], len(d.Changes)
	if q.dealFrom(from) == nil {
		q.notKnown()
		return
	}
	look := text.Good
	if q.supposed != nil {
		look = text.Unsure
	}
	q.headline(dealIsNear, look, "A deal is "+distance(d)+" away.", n)
	table := Table{Title: "The nearest deal", Note: counted(n, "change") + " to " + q.named(from),
		Head: []string{"Term", "From", "To"}, widths: []int{28, 30, 42}}
	for _, c := range d.AllChanges() {
		a := q.article(c.Term)
		was, to := a.Label(q.w, c.From), Cell{Text: q.to(c), Note: terse.Only(c.Untried, "in no draft"), style: doc.Bold}
		line := Line{Text: a.Name() + ": " + to.Text + terse.Only(c.From != nil && !c.MayStay, ", instead of "+was) + terse.Only(c.Untried, " ("+to.Note+")"), Terms: []string{c.Term}}
		table.Rows = append(table.Rows, Row{Term: c.Term, Number: a.Number, Title: a.Heading, Cells: []Cell{{Text: was}, to}, line: line})
	}
	q.Tables = append(q.Tables, table)
	q.Offers = append(q.Offers, Offer{Text: "The nearest deal", Set: q.changesTo(d.Text), inTable: true})
	if d.Tied == nil {
		q.say(text.UpperFirst(q.named(from)) + " could pass with the " + terse.Plural(n, "change", "changes") + " below.")
	} else {
		q.say("Several deals are equally close to " + q.named(from) + ". All their values are listed below, " +
			"but not every combination passes.")
	}
	q.restsOnParties(d, q.supposed)
	q.hint(d)
}

func distance(d *feasible.Deal) string {
	return terse.Only(!d.Fewest && len(d.Changes) > 1, "at most ") + counted(len(d.Changes), "change")
}

// hint tells the user of the workbench that one press is enough for a deal, which can be nil.
func (q *question) hint(d *feasible.Deal) {
	isOnePress := d != nil && len(d.Changes) == 1 && d.Changes[0].To != nil && d.Refusing == nil
	if q.shown == nil || !isOnePress || q.supposed != nil || q.s.Bargains() {
		return
	}
	isSilent := func(id string) bool { return feasible.PartyOf(q.s, id).Policy == nil } // on a draft, so no value may get a ✓
	q.say(terse.Only(!slices.ContainsFunc(q.matrixOf(q.family).Parties, isSilent), "Click a value with ✓ to try it."))
}

// notKnown answers if each deal only steps around an objection.
func (q *question) notKnown() {
	q.headline(notKnown, text.Unsure, "It is not known what must change.")
	for _, p := range q.drafts {
		if d := q.prospectFrom(p).Supposed().Nearest; d != nil {
			who, numbers := d.Evades()
			why := "an objection stands against " + q.named(p) + " as a whole, and cites no term."
			if numbers != nil {
				why = "an objection to a number of " + q.articles(numbers...) + terse.Only(len(q.drafts) > 1,
					" in "+q.named(p)) + " says nothing about other numbers."
			}
			q.say("Ask " + q.amid(who...) + ": " + why)
		}
	}
}

// withoutDraft answers if there is no draft to count changes from. It picks no text.
func (q *question) withoutDraft(p *feasible.Prospect) {
	q.headline(dealExists, text.Good, "A deal exists within these limits.")
	d := p.AnyDeal()
	if d == nil || d.Tied == nil {
		q.suppose(q.supposed, nil)
		return
	}
	table := Table{Title: "Possible values in a deal", Head: []string{"Term", "Values"}, widths: []int{35, 65}}
	for _, c := range d.Tied {
		a, values := q.article(c.Term), q.to(c)
		table.Rows = append(table.Rows, Row{Term: a.ID, Number: a.Number, Title: a.Heading, Cells: []Cell{{Text: values}}, line: Line{Text: a.Name() + ": " + values, Terms: []string{a.ID}}})
		if len(c.Either) > 1 {
			table.Note = "a combination of them can still fail"
		}
	}
	table.Rows[0].intro = table.Title + terse.Only(table.Note != "", " ("+table.Note+")") + ":"
	q.Tables = append(q.Tables, table)
	q.restsOnParties(d, q.supposed)
}

// eachPaper answers with the same row for each paper, so that none is the base of the deal.
func (q *question) eachPaper() {
	if !slices.ContainsFunc(q.drafts, func(p *paper) bool { return q.dealFrom(p) != nil }) {
		q.notKnown()
		return
	}
	q.headline(dealExists, text.Good, "A deal exists within these limits.")
	table := Table{Title: "What would have to change", Head: []string{"Plan", "Changes", "Ask"}, widths: []int{26, 52, 22}}
	var blank, supposed []string
	for _, p := range q.drafts {
		changes, ask := q.changesIn(p), q.whomToAsk(p)
		if d := q.dealFrom(p); d != nil {
			blank, supposed = append(blank, d.Grounds().Blank...), append(supposed, countedOn(d, q.supposed)...)
		}
		words := "What would have to change in " + q.named(p) + ": " + changes.Text + terse.Only(changes.Note != "", " ("+changes.Note+")") + "."
		line := Line{Text: words + terse.Only(ask != nil, " Ask "+q.parties(ask)+"."), Capitals: ask}
		table.Rows = append(table.Rows, Row{Title: p.title, Cells: []Cell{changes, {Text: text.UpperFirst(terse.Only(ask != nil, q.parties(ask)))}}, line: line})
	}
	table.tidy(nil)
	q.Tables = append(q.Tables, table)
	q.suppose(q.alphabetical(supposed), q.alphabetical(blank))
	if q.shown != nil {
		q.hint(q.dealFrom(q.shown))
	}
}

// changesIn returns what would have to change in a paper.
func (q *question) changesIn(p *paper) Cell {
	d := q.dealFrom(p)
	switch {
	case !q.prospectFrom(p).Supposed().CanPass:
		return Cell{Text: "no sufficient change was found"}
	case d == nil:
		return Cell{Text: "not known"}
	}
	outside := terse.Only(d.Refusing != nil, q.opposition(d))
	if len(d.Changes) == 0 {
		return Cell{Text: "nothing", Note: strings.Join(filled(terse.Only(q.wouldBeAdopted(p), "it would be adopted"), outside), "; ")}
	}
	notes := filled(distance(d),
		terse.Only(d.Tied != nil, "other deals are equally close, but not every mix of these values passes"), outside)
	cell := Cell{Text: q.listed(d.AllChanges()), Note: strings.Join(notes, "; ")}
	if p == q.shown {
		cell.Set = q.changesTo(d.Text)
	}
	return cell
}

// whomToAsk returns the parties on which the deal from a paper counts, and that are not known to accept it.
func (q *question) whomToAsk(p *paper) []string {
	found := q.prospectFrom(p)
	d := found.Supposed().Nearest
	if d == nil {
		return nil
	}
	if who, _ := d.Evades(); who != nil {
		return q.alphabetical(who)
	}
	g := d.Grounds()
	ask := slices.Concat(g.Ask, g.IfOnly, blocked(found))
	if last := q.said.Last(p.plan.ID); last != nil && !p.isTried() && len(d.Changes) == 0 {
		ask = slices.DeleteFunc(ask, func(id string) bool { return slices.Contains(last.Consented, id) })
	}
	if len(ask) == 0 {
		return nil
	}
	return q.alphabetical(ask)
}

// listed writes some changes, each with its article.
func (q *question) listed(changes []feasible.Change) string {
	parts := terse.Each(changes, func(c feasible.Change) string { return q.titled(c.Term) + ": " + q.to(c) })
	if len(parts) > mostItems+1 {
		parts = append(parts[:mostItems], "and "+counted(len(parts)-mostItems, "more term"))
	}
	return strings.Join(parts, "; ")
}

// to writes the values that serve for an article.
func (q *question) to(c feasible.Change) string {
	switch {
	case c.Evades != nil:
		return "a different number (unknown)"
	case c.Edge:
		return q.article(c.Term).Label(q.w, c.To)
	}
	a := q.article(c.Term)
	return cmp.Or(a.Either(q.w, c.Either), "left out") + terse.Only(c.MayStay, ", or keep "+a.Label(q.w, c.From))
}

// evades reports whether a change only steps around an objection to a number.
func evades(changes []feasible.Change) bool {
	return slices.ContainsFunc(changes, func(c feasible.Change) bool { return c.Evades != nil })
}

// changesTo returns the changes that make a text of the paper that the workbench shows.
func (q *question) changesTo(text []terms.Setting) map[string]string {
	if q.shown == nil {
		return nil
	}
	set := map[string]string{}
	for _, id := range q.differences(q.shown.text, text) {
		set[id] = ""
		if v := feasible.ValueIn(text, id); v != nil {
			set[id] = scenarios.WriteValue(*v)
		}
	}
	return set
}
