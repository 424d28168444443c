package report

import (
	"fmt"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/text"
)

// This file gives one row to the rounds of a repeated read or snapshot that went alike.

// leastPrompts is how many such rounds it takes.
const leastPrompts = 4

// promptRow is a read or a snapshot, with the index of its row.
type promptRow struct {
	*sim.Item
	row   int
	spell int // as in round
}

// continues reports whether a step had the same result as in its previous round, with no fault or election in between.
func (p promptRow) continues(before promptRow) bool {
	hasSameResult := p.Failed == before.Failed && (p.Read == nil || p.Read.Result == before.Read.Result)
	return hasSameResult && p.spell == before.spell
}

// sharePrompts lets the first row of each series stand for the others.
func (f *roundFinder) sharePrompts() {
	type source struct {
		step    model.Position
		capital string
	}
	series := map[source][]promptRow{}
	for _, p := range f.prompts {
		key := source{p.Pos, p.Capital}
		key.step.Round = 0
		if earlier := series[key]; earlier != nil && !p.continues(earlier[0]) {
			f.shareSeries(earlier)
			delete(series, key)
		}
		series[key] = append(series[key], p)
	}
	for _, rest := range series {
		f.shareSeries(rest)
	}
}

func (f *roundFinder) shareSeries(series []promptRow) {
	if len(series) < leastPrompts {
		return
	}
	first, last := series[0], series[len(series)-1]
	noun := "such steps"
	if first.Read != nil {
		noun = first.Read.Result + " reads"
	}
	f.table[first.row].What += fmt.Sprintf(" (the first of %d %s, up to %s)", len(series), noun, text.Unbroken(f.Since(last.At)))
	for _, p := range series[1:] {
		f.table[p.row] = rows.Row{Kind: rows.Shared}
	}
}
