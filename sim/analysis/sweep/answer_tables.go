package sweep

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/text"
)

const (
	notDrawn       = "not drawn"
	barColumns     = 10 // the width of a share of 100 %
	maxGridColumns = 4  // a wider grid does not fit a terminal
)

// newTable returns a table with a column for each list, and then the given columns.
func (a *answer) newTable(columns ...string) chart.Table {
	var head []string
	for _, in := range a.lists {
		head = append(head, strings.ToUpper(a.names[in]))
	}
	head = append(head, columns...)
	return chart.Table{Head: head, Right: make([]bool, len(head))}
}

// addRow adds a row with the listed values of a case, and then the given cells.
func (a *answer) addRow(t *chart.Table, listed int, cells ...string) {
	line := make([]string, len(t.Head))
	copy(line, append(a.lists.values(listed), cells...))
	t.Rows = append(t.Rows, line)
}

// outcomesTable gives the outcome of each case, for a sweep without chance.
func (a *answer) outcomesTable(rows []row) chart.Table {
	t := a.newTable("OUTCOME")
	if a.axis != nil {
		t = a.newTable(strings.ToUpper(a.names[a.axis]), "OUTCOME", "RUNS")
		t.Right[len(t.Right)-1] = true
	}
	for listed := range int(a.lists.cases()) {
		own := rowsOfCase(rows, listed)
		if len(own) == 0 {
			a.addRow(&t, listed, notDrawn)
		}
		for _, r := range own {
			if a.axis == nil {
				a.addRow(&t, listed, r.ending.String())
			} else {
				a.addRow(&t, listed, a.valuesOnAxis(r), r.ending.String(), withCommas(r.runs))
			}
		}
	}
	return t
}

func (a *answer) valuesOnAxis(r row) string {
	if r.low == r.high {
		return a.axis.text(r.low)
	}
	return a.axis.text(r.low) + " to " + a.axis.text(r.high)
}

// sharesTable says how often each case adopted a plan.
func (a *answer) sharesTable(id string, rows []row) chart.Table {
	columns := []string{id + " IS ADOPTED", "SHARE", "RUNS", "95 % INTERVAL"}
	hasUnknown := tallyOf(rows)[Unknown] > 0
	if hasUnknown {
		columns = append(columns, "UNKNOWN")
	}
	if changedTermsIn(rows) != "" {
		columns = append(columns, "CHANGED TERMS")
	}
	t := a.newTable(columns...)
	for i := len(a.lists) + 1; i < len(t.Right); i++ {
		t.Right[i] = true
	}
	for listed := range int(a.lists.cases()) {
		own := tallyOf(rowsOfCase(rows, listed))
		x, more := shareOf(own[terms.Adopted], own.known()), []string{changedTermsIn(rowsOfCase(rows, listed))}
		if hasUnknown {
			more = slices.Insert(more, 0, withCommas(own[Unknown]))
		}
		switch {
		case len(own) == 0:
			a.addRow(&t, listed, "", notDrawn)
		case x.Of == 0:
			a.addRow(&t, listed, append([]string{"", "unknown", "", ""}, more...)...)
		default:
			bar := strings.Repeat("█", int(math.Round(x.Share*barColumns)))
			a.addRow(&t, listed, append([]string{bar, x.percent(), x.fraction(), x.interval()}, more...)...)
		}
	}
	if widthOf(t) > chart.DefaultWidth {
		t.Title = "How often " + id + " is adopted"
		removeColumn(&t, len(a.lists)) // the bars
	}
	return t
}

func removeColumn(t *chart.Table, column int) {
	t.Head, t.Right = slices.Delete(t.Head, column, column+1), slices.Delete(t.Right, column, column+1)
	for i, row := range t.Rows {
		t.Rows[i] = slices.Delete(row, column, column+1)
	}
}

// widthOf returns how many columns of a terminal a table needs.
func widthOf(t chart.Table) int {
	width := 2 * (len(t.Head) - 1)
	for i, heading := range t.Head {
		widest := text.Columns(heading)
		for _, row := range t.Rows {
			widest = max(widest, text.Columns(row[i]))
		}
		width += widest
	}
	return width
}

// overview replaces a table that would be too long. It has the shares of the outcomes of the i-th plan,
// and the two inputs that matter most.
func (a *answer) overview(i int, t tally) []chart.Block {
	if t.known() == 0 {
		return nil
	}
	p := &a.counted.Plans[i]
	blocks := []chart.Block{sharesChart("How it ended", sharesOf(t, outcomes[:], t.known()), a.hasChance && a.runs.hasIntervals())}
	if t[terms.Adopted] == 0 || t[terms.Adopted] == t.known() {
		return blocks
	}
	strongest := a.strongest(p)
	return slices.Concat(blocks, a.inputCharts(i, strongest), a.notShown(strongest))
}

// notShown names the conditions that an overview leaves out, so that nobody concludes that they have no effect.
func (a *answer) notShown(shown conditions) []chart.Block {
	var names []string
	for _, in := range a.all {
		if in.count > 1 && !slices.Contains(shown, in) {
			names = append(names, a.names[in])
		}
	}
	if names == nil {
		return nil
	}
	where := "To compare all inputs, add --verbose."
	if a.isPage {
		where = "The details below compare all inputs."
	}
	return []chart.Block{para(chart.Unsure, "Not shown: %s, which can matter too. %s", text.Join(names, "and"), where)}
}

// inputCharts shows how often the i-th plan was adopted, depending on one or two inputs.
func (a *answer) inputCharts(i int, strongest conditions) (blocks []chart.Block) {
	if len(strongest) == 2 {
		down, across := strongest[0], strongest[1]
		if len(across.labels) > len(down.labels) {
			down, across = across, down
		}
		if a.isPage || len(across.labels) <= maxGridColumns {
			return append(blocks, a.counted.sum.gridOf(i, down, across).chart(a.names[down], a.names[across]))
		}
	}
	for _, in := range strongest {
		blocks = append(blocks, a.counted.classesChart(in.keys[0], &a.counted.Plans[i], a.hasChance && a.runs.hasIntervals()))
	}
	return blocks
}

// strongest returns up to two conditions on which the outcome of a plan depends most.
func (a *answer) strongest(p *PlanSummary) (found conditions) {
	for _, d := range p.Depends {
		i := slices.IndexFunc(a.all, func(in *input) bool { return in.keys[0] == d.Input })
		if i >= 0 && len(found) < 2 {
			found = append(found, a.all[i])
		}
	}
	return found
}

// fraction writes "53 of 339".
func (s Share) fraction() string { return withCommas(s.Runs) + " of " + withCommas(s.Of) }

// percent writes "16 %".
func (s Share) percent() string { return percentOf(float64(s.Runs)/float64(s.Of)) + " %" }

// interval writes "12 to 20 %".
func (s Share) interval() string {
	low, high := chart.Wilson(s.Runs, s.Of)
	if low < halfPercent {
		low = 0
	}
	if high >= 1-halfPercent {
		high = 1
	}
	return percentOf(low) + " to " + percentOf(high) + " %"
}

const halfPercent = 0.005

// percentOf rounds to a whole percentage, unless that would turn "rarely" into 0 or "nearly always" into 100.
func percentOf(share float64) string {
	switch {
	case share > 0 && share <= halfPercent:
		return fmt.Sprintf("%.1f", max(100*share, 0.1))
	case share < 1 && share >= 1-halfPercent:
		return fmt.Sprintf("%.1f", min(100*share, 99.9))
	}
	return fmt.Sprintf("%.0f", 100*share)
}
