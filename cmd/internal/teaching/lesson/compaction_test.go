package lesson_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// The feedback of exercise 13 is compared with what parley log shows of the same run.
func TestFeedbackNamesTheNodesThatDeletedTheSharedEntry(t *testing.T) {
	l := must(lesson.Find("13"))
	claim := regexp.MustCompile(`that was entry (\d+), and (.*) had deleted it\.`)
	for _, trailing := range depth.Sample([]int{3, 1, 2, 4, 5, 6}) {
		work := must(l.Solution())
		work[l.Edit] = []byte(strings.Replace(string(work[l.Edit]), "10240", fmt.Sprint(trailing), 1))
		wrong := firstWrong(grade(t, l, work, lesson.DefaultSeeds))
		said := claim.FindStringSubmatch(wrong.Feedback)
		if said == nil {
			t.Errorf("trailing_logs %d: the feedback names no node: %s", trailing, wrong.Feedback)
			continue
		}

		game := wrong.Moment.Game
		s := must(scenarios.Parse(game.File, game.Text))
		var events []sim.Event
		r := must(sim.Play(t.Context(), s, sim.Options{Seed: &game.Seed, Watch: func(e sim.Event) { events = append(events, e) }}))
		if r.TraceHash != wrong.Moment.Report.TraceHash {
			t.Errorf("trailing_logs %d: reading the logs has changed the run", trailing)
		}
		shared := report.LogViewAt(r, events, s.Start.Add(12*terms.Hour)).Nodes[0].LastIndex // before the partition
		if said[1] != fmt.Sprint(shared) {
			t.Errorf("trailing_logs %d: the feedback names entry %s, want %d", trailing, said[1], shared)
		}
		for _, n := range report.LogViewAt(r, events, s.Start.Add(4*terms.Day-terms.Minute)).Nodes {
			hasIt := slices.ContainsFunc(n.Entries, func(e node.LogEntry) bool { return e.Index == shared })
			matters := n.State == "leader" || !slices.Contains([]string{"london", "warsaw", "rome"}, n.Capital)
			if strings.Contains(said[2], s.Charter.Name(n.Capital)) != (matters && !hasIt) {
				t.Errorf("trailing_logs %d: %s (%s) has the entry: %t, but the feedback says %q", trailing, n.Capital, n.State, hasIt, said[0])
			}
		}
	}
}
