package positions

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

// bindValues gives the values of an article their ids, and adds those that the sheet lacks. A sheet
// reads durations, sets and short lists of numbers as words; here they get their kind back.
func (b *binder) bindValues(a *Article) {
	switch old := b.was[a]; {
	case old == nil:
	case b.restoreScale(a, old):
	case a.isRange() && old.isRange():
		b.bindRange(a, old)
	case !old.isRange():
		b.bindList(a, old)
	}
	switch {
	case a.Kind != terms.KindChoice || len(a.Rows) > 1:
	case b.was[a] != nil && len(b.was[a].Options) == 1:
	case b.inWords:
		b.Notes = append(b.Notes, b.widen(a))
	case b.old.needsTwo:
		b.wrong = append(b.wrong, grid.Quoted(a.Title)+" is a new term with only one value. Add a row with another, or write “yes”.")
	}
}

// checkKind refuses to turn words into a range, or back, while a column that the sheet lacks has the old values.
func (b *binder) checkKind(a *Article) {
	old := b.was[a]
	if old == nil || a.Kind == old.Kind || !a.isRange() && !old.isRange() || b.questions != nil {
		return
	}
	var lacked []string
	for _, d := range b.old.Drafts {
		if d.has(old) && b.Draft(d.ID) == nil {
			lacked = append(lacked, grid.Quoted(d.Title))
		}
	}
	namesValue := func(c Cell) bool { return c.IsLimit() || c.Accepts || c.Scored || c.trades != nil }
	for _, p := range b.old.Parties {
		if slices.ContainsFunc(p.Cells[old], namesValue) && b.Party(p.ID) == nil {
			lacked = append(lacked, p.Name)
		}
	}
	if lacked == nil {
		return
	}
	change := "makes " + a.name() + " a range"
	if old.isRange() {
		change = "replaces the range of " + a.name() + " by a list"
	}
	b.wrong = append(b.wrong, fmt.Sprintf("The sheet %s, so it must also say what becomes of %s there. Add their cells.", change, text.Join(lacked, "and")))
}

// isRewritten reports whether a spreadsheet could have made one label of another: 50.00% of 50%, or a date of 2/3.
func isRewritten(now, old string) bool {
	number := func(s string) (terms.Number, error) { return scenarios.ReadNumber(strings.TrimSuffix(s, "%")) }
	n, err1 := number(now)
	o, err2 := number(old)
	return err1 == nil && err2 == nil && n == o && strings.HasSuffix(now, "%") == strings.HasSuffix(old, "%") ||
		scenarios.IsDate(now) && !scenarios.IsDate(old) && strings.ContainsAny(old, "/-.") && !strings.ContainsFunc(old, unicode.IsLetter)
}

// isRenamed reports whether a row that stands in the place of an old one shows that it is that row: by like
// words, or by the same cells in a sheet that lacks no row.
func (b *binder) isRenamed(a *Article, i int, old *Article, j int) bool {
	if compareWords(wordsOf(a.Rows[i].Label), wordsOf(old.Rows[j].Label)) == same {
		return true
	}
	cells := b.cellsOf(a, i)
	return !b.isFiltered && len(cells) > 0 && slices.Equal(cells, b.old.cellsOf(old, j))
}

// cellsOf returns the filled cells of a row, each with its heading.
func (s *Sheet) cellsOf(a *Article, row int) (all []string) {
	for _, d := range s.Drafts {
		if c, set := d.Choices[a]; set && c.Row == row {
			all = append(all, key(d.Title))
		}
	}
	for _, p := range s.Parties {
		if c := p.Cells[a][row]; c.IsLimit() || c.Accepts || c.Points != 0 {
			all = append(all, key(p.Name)+": "+a.wordAndPoints(c))
		}
	}
	slices.Sort(all)
	return all
}

func (b *binder) bindList(a, old *Article) {
	label := func(row Row) string { return row.Label }
	asMany, isSorted := len(a.Rows) == len(old.Rows) && !b.inWords, false
	for i := 0; asMany && i < len(a.Rows); i++ {
		isSorted = isSorted || Renamed(old.Rows[i].Label, a.Rows[i].Label) && old.hasLabel(key(a.Rows[i].Label))
	}
	was := b.pair("value", terse.Each(a.Rows, label), terse.Each(old.Rows, label), func(i, j int) likeness {
		switch {
		case a.Kind == terms.KindFlag && old.Kind == terms.KindFlag && a.Rows[i].Value == old.Rows[j].Value:
			return same
		case !asMany || old.Kind == terms.KindFlag || i != j && !isSorted:
			return unlike
		case isSorted && !isRewritten(a.Rows[i].Label, old.Rows[j].Label): // its place tells nothing
		case isRewritten(a.Rows[i].Label, old.Rows[j].Label), b.allThere && b.isRenamed(a, i, old, j):
			return same
		}
		return perhaps // a filter can have hidden the old value, whose limits would be lost
	})
	rows, from, isNew := slices.Clone(a.Rows), make([]int, len(a.Rows)), false
	for i, j := range was {
		row := &rows[i]
		if from[i] = i; j >= 0 && Renamed(old.Rows[j].Label, row.Label) && isRewritten(row.Label, old.Rows[j].Label) {
			b.Notes = append(b.Notes, fmt.Sprintf("%s in %s looks like an auto-formatted form of %s, "+
				"so the original value was kept.", grid.Quoted(row.Label), a.name(), grid.Quoted(old.Rows[j].Label)))
			row.asRead, row.Label = key(row.Label), old.Rows[j].Label
		}
		length, err := scenarios.ReadLength(row.Label)
		switch isNew = isNew || j < 0; {
		case j >= 0 && (!Renamed(old.Rows[j].Label, row.Label) || old.Kind == terms.KindChoice || old.Kind == terms.KindFlag):
			row.Value = old.Rows[j].Value
		case old.Kind == terms.KindDuration && err == nil:
			row.Value = scenarios.WriteValue(terms.Span(length))
		case old.Kind == terms.KindChoice && !a.isRange():
			row.Value = ""
		default:
			return // the term gets another kind
		}
	}
	for j, row := range old.Rows {
		if !slices.Contains(was, j) {
			rows, from, was, b.kept[a] = append(rows, row), append(from, -1), append(was, j), append(b.kept[a], row)
		}
	}
	if !isNew || b.inWords { // the order of the sheet counts only if it has a new value
		place := func(i int) int { return cmp.Or(was[i]+1, len(rows)+1+i) }
		order := make([]int, len(rows))
		for i := range order {
			order[i] = i
		}
		slices.SortFunc(order, func(i, j int) int { return place(i) - place(j) })
		rows, from = terse.Each(order, func(i int) Row { return rows[i] }), terse.Each(order, func(i int) int { return from[i] })
	}
	a.Kind = terms.KindChoice // so that the rows count as a list while they move
	b.rearrange(a, rows, from)
	a.Kind, a.Min, a.Max, a.Step, a.Unit = old.Kind, old.Min, old.Max, old.Step, old.Unit
}

// bindRange adds the stretches below, between and above those of the sheet.
func (b *binder) bindRange(a, old *Article) {
	if old.stepless && a.stepless && a.Step < old.Step {
		old.takeStep(a.Step)
	}
	if a.Unit = cmp.Or(a.Unit, old.Unit); old.stepless && a.Step > old.Step && a.Step%old.Step == 0 && a.Step <= terms.One {
		b.refine(a, old)
	}
	if a.stepless = old.stepless && (a.stepless || a.Step == old.Step); a.Step != old.Step || (a.Min-old.Min)%a.Step != 0 {
		return
	}
	b.keepEnds(a, old)
	var rows []Row
	var from []int
	keep := func(row Row, least, most terms.Number) {
		if row.From, row.To = max(row.From, least), min(row.To, most); row.From <= row.To {
			rows, from, b.kept[a] = append(rows, row), append(from, -1), append(b.kept[a], row)
		}
	}
	least := old.Min
	for i, row := range a.Rows {
		for j := 0; least < row.From && j < len(old.Rows); j++ {
			keep(old.Rows[j], least, row.From-a.Step)
		}
		rows, from, least = append(rows, row), append(from, i), row.To+a.Step
	}
	if least < old.Min { // nothing is known of the numbers between the two
		rows, from = append(rows, Row{From: least, To: old.Min - a.Step}), append(from, -1)
	}
	for _, row := range old.Rows {
		keep(row, least, old.Max)
	}
	b.rearrange(a, rows, from)
	a.Min, a.Max = min(a.Min, old.Min), max(a.Max, old.Max)
	for i := 1; i < len(a.Rows); i++ { // the sheet can leave a gap to what it lacks
		a.Rows[i-1].To = a.Rows[i].From - a.Step
	}
}

// keepEnds lets the sheet of one party widen a range only if a stretch or a draft lies beyond it.
// The ends of a party's copy are open, or round if an earlier release wrote it.
func (b *binder) keepEnds(a, old *Article) {
	if !b.isOfOneParty() || old.Min <= a.Min && a.Max <= old.Max {
		return
	}
	isBeyond := func(d *Draft) bool {
		choice, isSet := d.Choices[a]
		return isSet && !old.has(choice.Number)
	}
	lowest, highest := &a.Rows[0], &a.Rows[len(a.Rows)-1]
	if lowest.To < old.Min || highest.From > old.Max || slices.ContainsFunc(b.Drafts, isBeyond) {
		return
	}
	lowest.From, highest.To = max(lowest.From, old.Min), min(highest.To, old.Rows[len(old.Rows)-1].To)
	a.Min, a.Max = lowest.From, highest.To
	if !a.hadOpenEnds {
		b.Notes = append(b.Notes, fmt.Sprintf("%s still ranges from %s to %s. To widen it, change the scenario.", a.name(), old.Min, old.Max))
	}
}

// takeStep gives a range without a step a finer one. What lay beyond 50 then begins at 50.1, and not at 51.
func (a *Article) takeStep(step terms.Number) {
	for i := 1; i < len(a.Rows); i++ {
		lower, upper := &a.Rows[i-1], &a.Rows[i]
		endsLower := func(e edge) bool { return e.n == lower.To && e.op != terms.OpAtLeast && e.op != terms.OpLess }
		if slices.ContainsFunc(a.edges, endsLower) {
			upper.From = lower.To + step
		} else {
			lower.To = upper.From - step
		}
	}
	a.Step = step
}

// refine gives a range the finer step of the scenario. A party's own sheet has only the step that its
// own numbers need.
func (b *binder) refine(a, old *Article) {
	for i := 1; i < len(a.Rows); i++ {
		for j := 1; j < len(old.Rows); j++ {
			changes := func(p *Party) bool {
				o := first(b.old.Parties, func(o *Party) bool { return !Renamed(o.Name, p.Name) })
				return o != nil && !reflect.DeepEqual(o.Cells[old][j-1], o.Cells[old][j])
			}
			at := old.Rows[j].From
			if !old.isRange() {
				at = old.Rows[j].low.Quantity
			}
			if a.Rows[i-1].To < at && at < a.Rows[i].From && slices.ContainsFunc(b.Parties, changes) {
				a.Rows[i].From = at
			}
		}
		for _, p := range b.Parties {
			for _, e := range edgesOf(p.Cells[a]) { // "max 2" refuses 2.5 too
				if limit := (bound{op: e.op, n: e.n}); limit.holds(a.Rows[i-1].To) != limit.holds(a.Rows[i].From) {
					a.Rows[i].From = old.turningPoint(limit)
				}
			}
		}
		a.Rows[i-1].To = a.Rows[i].From - old.Step
	}
	a.sheetStep, a.Step = a.Step, old.Step
}
