package briefing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// accusation is a reported violation.
type accusation struct {
	terms.Report
	unverified bool           // nobody verifies reports
	refused    *standing.Move // the rules refused the report
}

// accusations returns each accusation under a plan, with its denial, in the order of time.
func (a *account) accusations() Table {
	table := Table{Title: a.is("", "The accusations, as they would stand"), Head: []string{"Accusation", "By", "Against", "State"}, widths: []int{26, 17, 17, 40}}
	all := a.reported()
	slices.SortStableFunc(all, func(x, y accusation) int {
		return cmp.Or(cmp.Compare(x.At, y.At), cmp.Compare(x.Text, y.Text), cmp.Compare(a.w.Name(x.Against), a.w.Name(y.Against)))
	})
	for _, x := range all {
		cells := []Cell{a.cellOf(x.By), a.cellOf(filled(x.Against)), a.accusationState(x)}
		table.Rows = append(table.Rows, Row{Title: a.accusedOf(x), Note: text.OneLine(a.w.Date(x.At)), Cells: cells})
	}
	if table.Rows != nil {
		table.tidy(map[int]string{0: "All accusations are made by ", 1: "All accusations are against "})
		table.above = strings.Join(filled(table.above, a.limitOfViolations()), " ")
	}
	return table
}

// limitOfViolations says how many violations end an agreement, or returns "".
func (a *account) limitOfViolations() string {
	d := a.paper.plan.Draft
	within := terse.Only(d.CollapsesWithin > 0, " within "+wording.Span(d.CollapsesWithin))
	unverified := terse.Only(d.VerifiedBy == nil, " It has no verifier, so each accusation counts as one.")
	return terse.Only(d.CollapsesAfter > 0, "Under its terms, the agreement ends after "+counted(d.CollapsesAfter,
		"violation")+within+"."+unverified)
}

// accusedOf writes the words of an accusation, or else the articles that it says were violated.
func (a *account) accusedOf(x accusation) string {
	if x.Text != "" {
		return text.Quoted(x.Text)
	}
	for _, m := range a.movesOn(a.book) {
		if m.Move.Verb == terms.VerbReport && m.Move.Time == x.At && m.Move.Against == x.Against && len(m.Move.Of) > 0 {
			return "A violation of " + a.articles(m.Move.Of...)
		}
	}
	return "A violation"
}

func (a *account) reported() (all []accusation) {
	if x := a.view.Agreement; x != nil {
		all = terse.Each(x.Reports, func(r terms.Report) accusation { return accusation{Report: r} })
		for _, v := range x.Violations {
			isReport := slices.ContainsFunc(x.Reports, func(r terms.Report) bool { return r.Against == v.By && r.Text == v.Text })
			if v.Step == "" && (v.Facts.Accuser != "" || !isReport) {
				r := terms.Report{Against: v.By, Text: v.Text, At: v.At, By: filled(v.Facts.Accuser), Is: terms.ReportOpen, Denied: v.Denied}
				all = append(all, accusation{Report: r, unverified: true})
			}
		}
	}
	for _, m := range a.movesOn(a.book) {
		if m.Move.Verb != terms.VerbReport {
			continue
		}
		r := terms.Report{Against: m.Move.Against, Text: cmp.Or(m.Move.Incident, m.Move.Text), At: m.Move.Time, By: []string{m.Move.Capital}}
		same := slices.IndexFunc(all, func(x accusation) bool { return x.Against == r.Against && x.Text == r.Text })
		switch {
		case m.Result.Refused:
			all = append(all, accusation{Report: r, refused: &m})
		case same < 0:
			all = append(all, accusation{Report: r})
		case !slices.ContainsFunc(all, func(x accusation) bool {
			return x.Against == r.Against && x.Text == r.Text && slices.Contains(x.By, m.Move.Capital)
		}):
			all[same].By = append(slices.Clip(all[same].By), m.Move.Capital)
		}
	}
	return all
}

// isDenial reports whether a move denies an accusation against its maker.
func (a *account) isDenial(m standing.Move) bool {
	return m.Move.Incident != "" && slices.ContainsFunc(a.reported(), func(x accusation) bool { return denies(m, x) })
}

func denies(m standing.Move, x accusation) bool {
	return m.Move.Verb == terms.VerbObject && m.Move.Incident != "" && m.Move.Incident == x.Text && m.Move.Capital == x.Against
}

// accusationState words an accusation. It is no fact unless the verifiers have confirmed it.
func (a *account) accusationState(x accusation) Cell {
	did := func(who []string, what string) string {
		return terse.Only(len(who) > 0, a.names(who...)+" "+what+" it.")
	}
	var notes []string
	moves := a.movesOn(a.book)
	if i := slices.IndexFunc(moves, func(m standing.Move) bool { return denies(m, x) }); i >= 0 {
		notes = append(notes, sentence(a.names(x.Against)+" denied it"+quote(moves[i])))
	}
	notes = append(notes, filled(did(x.Confirmed, "confirmed"), did(x.Objected, "disputed"))...)
	state := Cell{Text: "An accusation", style: doc.Ask}
	lacking := terse.Filter(cmp.Or(a.paper.plan.Draft.VerifiedBy, &terms.Body{}).Members, func(id string) bool {
		return !slices.Contains(x.Confirmed, id) && !slices.Contains(x.Objected, id)
	})
	switch {
	case x.refused != nil:
		notes = append(notes, "The accusation did not count: "+a.w.Refusal(&x.refused.Result)+".")
	case x.Is == terms.ReportFound:
		state = Cell{Text: "A confirmed violation", style: doc.No}
	case x.unverified:
		notes = append(notes, "Nobody verifies it.")
	case lacking != nil:
		notes = append(notes, "It has not been confirmed by "+a.amid(lacking...)+".")
	default:
		notes = append(notes, "It is not confirmed.")
	}
	state.Note = text.OneLine(strings.Join(notes, " "))
	return state
}
