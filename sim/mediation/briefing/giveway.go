package briefing

import (
	"maps"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/text"
)

// noDeal answers if no text can pass. Package feasible has chosen the count, the rows and the package.
func (q *question) noDeal(p *feasible.Prospect) {
	if q.isTooNarrow() {
		q.headline(notKnown, text.Unsure, "No deal was found among the values used in the plans.")
		q.say("A limit lies outside them.", q.triedValues())
		return
	}
	q.headline(noDeal, text.Bad, "No deal exists within these limits.")
	if !p.Exact {
		q.Headline, q.look = "No deal was found within these limits.", text.Unsure
	}
	q.say(q.whatItTakes(p))
	if p.Ways == nil {
		return
	}
	q.say(terse.Only(p.WithoutUnsure, "A deal would exist without the unsure limits."))
	q.suppose(q.supposed, p.Ways[0].Grounds().Blank)
	table := Table{Title: "Who must concede", Alarm: true, Head: []string{"Term", "Who concedes", "Would have to accept"},
		widths: []int{28, 29, 43}}
	for _, c := range p.Clashes {
		table.Rows = append(table.Rows, q.clash(c, len(p.Clashes) == 1)...)
	}
	if len(p.Clashes) > 1 {
		table.Note = standing.Number(len(p.Clashes)) + " clashes; a deal needs one row from each"
	}
	if len(p.Clashes) > 1 && p.Package != nil {
		q.Offers = append(q.Offers, q.onePackage(p.Package))
	}
	if table.Rows != nil {
		q.Tables = append(q.Tables, table)
	}
}

// whatItTakes counts the concessions of the smallest way. They are never weighed.
func (q *question) whatItTakes(p *feasible.Prospect) string {
	switch {
	case p.Ways != nil:
		return "A deal needs " + terse.Only(!p.Proved && p.Count > 1, "at most ") + counted(p.Count, "concession") + "."
	case p.LeftOut != nil:
		return "The only deals found that could pass leave out a term."
	case !p.Fewest:
		return "There are too many possible deals to try them all."
	case len(q.s.Requirements) > 0:
		return "No deal both satisfies the constraints between terms and gets enough votes."
	}
	return "No deal gets enough votes. " + strings.Join(q.rules(), " ")
}

// clash returns the rows of a clash.
func (q *question) clash(c feasible.Clash, isOnly bool) (rows []Row) {
	head := Row{Title: "The points", line: Line{Text: "On points"}}
	if len(c.Terms) > 0 {
		a := q.article(c.Terms[0])
		head = Row{Term: a.ID, Number: a.Number, Title: a.Heading, line: Line{Text: "On " + some(terse.Each(c.Terms, func(id string) string { return text.Quoted(q.titled(id)) }), "and")}}
	}
	if len(c.Terms) > 1 {
		head.Number, head.Title = "", some(terse.Each(c.Terms, q.titled), "and")
	}
	notes := filled(q.gap(c))
	if c.MoreRows > 0 {
		notes = append(notes, text.UpperFirst(counted(c.MoreRows, "other deal"))+" that would settle it "+
			terse.Plural(c.MoreRows, "was", "were")+" found.")
	}
	head.Note = strings.Join(notes, " ")
	for i, r := range c.Rows {
		row := Row{continues: true}
		if i == 0 {
			row = head
		}
		who, what := q.whoGivesWay(r), q.opens(c, r, isOnly)
		row.Cells = []Cell{who, what}
		row.line = Line{Text: "If " + who.amid + " conceded: " + what.Text + terse.Only(who.Note != "", " ("+who.Note+")"),
			Capitals: slices.Concat(r.Must, r.Among), Terms: c.Terms}
		if i == 0 {
			row.intro = head.line.Text + terse.Plural(len(c.Rows), ", the following concession is needed.",
				", one of these concessions is needed.") + terse.Only(head.Note != "", " "+head.Note)
		}
		rows = append(rows, row)
	}
	return rows
}

// gap writes the gap of a clash on a number, or "".
func (q *question) gap(c feasible.Clash) string {
	if c.Gap == nil {
		return ""
	}
	a := q.article(c.Terms[0])
	return "The gap: " + a.Bare().Label(q.w, &c.Gap.Low) + " to " + a.Label(q.w, &c.Gap.High) + "." + terse.Only(c.Gap.Room, " Both could move into it.")
}

// titled names an article by its number and its title: "4 Fordow".
func (q *question) titled(term string) string {
	a := q.article(term)
	return strings.TrimSpace(a.Number + " " + a.Heading)
}

// whoGivesWay writes the parties of a row: "Ash and any two of Elm, Fir and Oak".
func (q *question) whoGivesWay(r feasible.Row) Cell {
	var notes []string
	names := terse.Each(q.alphabetical(r.Must), func(id string) string {
		own := terse.Filter(r.Limits, func(l feasible.Limit) bool { return l.Capital == id })
		for _, l := range own {
			if l.Kind == feasible.WalkAway {
				alone := terse.Only(len(r.Must) == 1 && r.Among == nil, ", if no other party lowers its own")
				notes = append(notes, q.w.WhoseAmid(id)+" walk-away would have to fall from "+l.From.String()+" to "+
					l.To.String()+alone)
			} else if q.known.IsSaid(l) {
				notes = append(notes, q.amid(id)+" objected to "+q.objectedTo(id, r)+" at the table")
			}
		}
		return q.amid(id) + terse.Only(count(own, func(l feasible.Limit) bool { return l.Unsure }) == len(own), " (unsure)")
	})
	if r.Any > 0 {
		names = append(names, "any "+standing.Number(r.Any)+" of "+q.amid(r.Among...))
	} else if r.Among != nil {
		names = append(names, "some of "+q.amid(r.Among...))
	}
	if r.Among != nil {
		notes = append(notes, "the voting rule does not need all of them")
	}
	return Cell{Text: text.UpperFirst(text.Join(names, "and")), amid: text.Join(names, "and"), Note: strings.Join(slices.Compact(notes), "; ")}
}

// objectedTo names what a party objected to: the values of a row, or a text of which it cited none of the row's terms.
func (q *question) objectedTo(party string, r feasible.Row) string {
	cites := func(term string) bool {
		return slices.ContainsFunc(q.said.Objections, func(o feasible.Objection) bool { return o.Capital == party && o.Term == term })
	}
	citesRow := slices.ContainsFunc(r.Opens, func(c feasible.Change) bool { return cites(c.Term) })
	if q.hasSeveralPlans() && cites("") && !citesRow {
		return "the text as a whole"
	}
	return "this"
}

// opens writes the text of a row. If there are other clashes, a press on it leaves them as they are.
func (q *question) opens(c feasible.Clash, r feasible.Row, isOnly bool) Cell {
	cell := Cell{Text: q.listed(r.Opens), style: doc.Bold}
	switch {
	case r.Opens == nil:
		cell.Text = "A plan as it is"
	case len(r.Opens) == 1 && len(c.Terms) > 0:
		cell.Text = q.to(r.Opens[0])
	}
	if !evades(r.Opens) {
		cell.Set = q.changesTo(r.Way.Text)
		maps.DeleteFunc(cell.Set, func(term, _ string) bool {
			return !isOnly && !slices.ContainsFunc(r.Opens, func(x feasible.Change) bool { return x.Term == term })
		})
	}
	return cell
}

// onePackage writes a way through all clashes, with its size.
func (q *question) onePackage(way *feasible.Way) Offer {
	var parts []string
	for _, id := range feasible.Yielding(way.Limits) {
		var on []string
		own := terse.Filter(way.Limits, func(l feasible.Limit) bool { return l.Capital == id })
		for _, a := range q.s.Charter.Terms {
			if slices.ContainsFunc(own, func(l feasible.Limit) bool { return l.IsAbout(a.ID) }) {
				on = append(on, q.articles(a.ID))
			}
		}
		if last := own[len(own)-1]; last.Kind == feasible.WalkAway {
			on = append(on, "its walk-away (down to "+last.To.String()+")")
		}
		parts = append(parts, q.amid(id)+" would concede on "+some(on, "and"))
	}
	size := counted(feasible.Concessions(way.Limits), "concession")
	offer := Offer{Text: "One possible package, with " + size + ": " + strings.Join(parts, "; ") + "."}
	if !evades(way.Changes) {
		offer.Set = q.changesTo(way.Text)
	}
	return offer
}
