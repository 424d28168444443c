package sweep

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/text"
)

// rangeEnd is the first or the last value of a range. On the axis of a table, each listed case has its own ends.
type rangeEnd struct {
	in     *input
	x      uint64
	listed int
}

// addEnds notes which ends of ranges a run has.
func (m *Sum) addEnds(run int) {
	for _, in := range m.layout.all {
		end := rangeEnd{in: in, x: in.draw(run)}
		if end.x != 0 && end.x != in.count-1 {
			continue
		}
		if in == m.layout.axis {
			end.listed = m.layout.lists.caseOf(run)
		}
		m.ends[end] = true
	}
}

// missedEnds says which ends of a range were not drawn, or returns "".
func (a *answer) missedEnds(in *input) string {
	cases := 1
	if in == a.axis {
		cases = int(a.lists.cases())
	}
	var never, partly []string
	for _, x := range []uint64{0, in.count - 1} {
		drawn := 0
		for listed := range cases {
			if a.runs.sum.ends[rangeEnd{in, x, listed}] {
				drawn++
			}
		}
		if drawn == 0 {
			never = append(never, in.label(x))
		} else if drawn < cases {
			partly = append(partly, in.label(x))
		}
	}
	var clauses []string
	if never != nil {
		clauses = append(clauses, endsAre(never)+" not drawn")
	}
	if partly != nil {
		clauses = append(clauses, endsAre(partly)+" drawn with only some values of the other inputs")
	}
	return strings.Join(clauses, ", and ")
}

func endsAre(values []string) string {
	if len(values) == 1 {
		return "the end " + values[0] + " was"
	}
	return "the ends " + text.Join(values, "and") + " were"
}

// endNotes names the ends that were not drawn. An outcome can hold only at the end of a range.
func (a *answer) endNotes() (n notes) {
	if a.runs.Shard != "" { // other shards can have the ends
		return nil
	}
	var sentences []string
	onlyEnds := map[string]string{} // by a value of --vary: the value that lists the ends of its range
	for _, in := range a.all {
		if !in.isRange() {
			continue
		}
		if missed := a.missedEnds(in); missed != "" {
			sentences = append(sentences, fmt.Sprintf("In the range of %s, %s.", a.names[in], missed))
			key, _, _ := strings.Cut(in.spec, "=")
			onlyEnds[in.spec] = key + "=" + scenarios.WriteValue(in.value(0)) + "," + scenarios.WriteValue(in.value(in.count-1))
		}
	}
	if sentences == nil {
		return nil
	}
	advised := *a.runs
	advised.Runs, advised.Vary = a.runsForEnds(onlyEnds), slices.Clone(a.Vary)
	for i, spec := range advised.Vary {
		if onlyEnds[spec] != "" {
			advised.Vary[i] = onlyEnds[spec]
		}
	}
	n.add("Note", chart.Unsure, "%s To try both ends: %s%s", strings.Join(sentences, " "),
		advice.Line(advised.sweepArguments()...), a.runs.placeholderNote())
	return n
}

// runsForEnds returns how many runs a sweep needs to draw all ends, if the given ranges become lists of their ends.
func (a *answer) runsForEnds(onlyEnds map[string]string) int {
	asAdvised := func(in *input) *input {
		if onlyEnds[in.spec] == "" {
			return in
		}
		return &input{random: in.random, count: 2}
	}
	runs := a.Runs
	for _, in := range a.all {
		if onlyEnds[in.spec] == "" {
			continue
		}
		needed := conditions{asAdvised(in)}
		if in == a.axis {
			for _, list := range a.lists {
				needed = append(needed, asAdvised(list))
			}
		}
		drawn := map[int]bool{}
		for run := 1; len(drawn) < int(needed.cases()) && run <= MaxRuns; run++ {
			drawn[needed.caseOf(run)] = true
			runs = max(runs, run)
		}
	}
	return runs
}
