package lesson_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// printedLogs finds the table of logs in a task: its day, its indexes and its rows.
var printedLogs = regexp.MustCompile(`(?s)logs at the end of day (\d+)\..*?\n    index([ \d]+)\n(.*?)\n\n`)

// logRow returns a node's log from an index on, as the cells of a task's table.
func logRow(n report.LogNode, first uint64) (cells []string) {
	stored := map[uint64]uint64{}
	for _, e := range n.Entries {
		stored[e.Index] = e.RaftTerm
	}
	for index := first; index <= n.LastIndex; index++ {
		if term, ok := stored[index]; ok {
			cells = append(cells, fmt.Sprint(term))
		} else {
			cells = append(cells, "s") // only in the snapshot
		}
	}
	if n.State == "leader" || n.State == "down" {
		cells = append(cells, n.State)
	}
	return cells
}

func TestTasksPrintTheLogsOfTheirRuns(t *testing.T) {
	for _, number := range []string{"13", "14", "18", "19"} {
		t.Run(number, func(t *testing.T) {
			l := must(lesson.Find(number))
			table := printedLogs.FindStringSubmatch(l.Brief)
			if table == nil {
				t.Fatal("the task prints no logs")
			}
			day := must(strconv.Atoi(table[1]))
			first := must(strconv.ParseUint(strings.Fields(table[2])[0], 10, 64))
			var printed []string
			for row := range strings.Lines(table[3]) {
				printed = append(printed, strings.Join(strings.Fields(row), " "))
			}

			s := must(scenarios.Parse(l.Edit, l.Files[l.Edit]))
			var events []sim.Event
			r := must(sim.Play(t.Context(), s, sim.Options{Watch: func(e sim.Event) { events = append(events, e) }}))
			midnight := s.Start.Add(-9 * terms.Hour) // the exercises start at 09:00
			for range day {
				midnight = midnight.Add(terms.Day)
			}
			view := report.LogViewAt(r, events, midnight)
			var want []string
			for _, n := range view.Nodes {
				if n.Votes {
					want = append(want, view.Words.Name(n.Capital)+" "+strings.Join(logRow(n, first), " "))
				}
			}
			if !slices.Equal(printed, want) {
				t.Errorf("the task prints:\n%s\nbut the run has:\n%s", strings.Join(printed, "\n"), strings.Join(want, "\n"))
			}
		})
	}
}
