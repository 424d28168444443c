package page

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const threeNodes = "format: 2\ncapitals: [a, b, c]\nprocedure: {rule: majority, window: 1h}\n"

func TestCourseHasTheMillisecondsOfTheScript(t *testing.T) {
	for seed := range depth.Cases(uint64(20)) {
		random := rand.New(rand.NewPCG(seed, 0))
		kind := []string{"crash", "pause", "isolate"}[seed%3]
		proposed, from, length := 1+random.IntN(999), 2000+random.IntN(999), 1+random.IntN(999)+5000*int(seed%2)
		script := fmt.Sprintf("script:\n- {at: %dms, propose: p, terms: {x: 1}, by: b}\n- {at: %dms, %s: a, for: %dms}\n", proposed, from, kind, length)
		run := play(t, "x.yaml", []byte(threeNodes+script))
		f := filmOf(run)
		at := func(ms int) float64 { return (f.StartsAt*1000 + float64(ms)) / 1000 }
		has := func(what string, is func(span) bool) {
			if !slices.ContainsFunc(f.Course.Spans, is) {
				t.Errorf("%sno span is %s: %+v", script, what, f.Course.Spans)
			}
		}
		has("the fault", func(s span) bool {
			return s.Kind == kind && s.From == at(from) && s.To == at(from+length) && len(s.Told) == 2
		})
		has("the vote", func(s span) bool { return s.Plan == "p" && s.From == at(proposed) })
		if mark, entry := f.Course.Marks[0].At, f.Record[1].At; mark != at(proposed) || entry != mark {
			t.Errorf("%sthe proposal has its mark at %f, and its entry at %f", script, mark, entry)
		}
		for _, it := range run.Report.Timeline {
			if it.Kind == sim.ItemElection {
				has("an election's", func(s span) bool { return s.Kind == spanLeader && s.From == seconds(it.At, it.Fraction) })
			}
		}
	}
}

func TestPageAtATimeAgreesWithTheLog(t *testing.T) {
	run := play(t, "x.yaml", []byte(threeNodes+`script:
- {at: 1200ms, pause: b, for: 300ms}
- {at: 2s, isolate: a, for: 5s}
`))
	p := browser.Open(t, savePage(t, "", run), 1280, 900, false)
	p.Await(`document.querySelector(".timeline").textContent.includes("00:00:01.200 to Day 1 · 00:00:01.500")`)
	for since := model.Millis(1050); since < 8000; since += 200 {
		at, fraction := run.Scenario.Start.Add(since.Whole()), since.Fraction()
		browser.Eval[string](p, fmt.Sprintf(`location.hash = "at=%s"`, wording.Timestamp(at, fraction)))
		p.Await(fmt.Sprintf(`document.querySelector(".play .clock").textContent.includes("00:00:%06.3f")`, float64(since)/1000))
		shown := browser.Eval[string](p, `document.querySelector(".machine-state").textContent`)
		nodes := report.LogViewWithin(run.Report, run.Events, at, fraction).Nodes
		hasLeader := slices.ContainsFunc(nodes, func(n report.LogNode) bool { return strings.EqualFold(n.State, "leader") })
		if strings.Contains(shown, "is the Raft leader") != hasLeader || strings.Contains(shown, "is paused") != nodes[1].Paused {
			t.Errorf("at %s, the page says %q, but the log has %+v", since, shown, nodes)
		}
	}
	p.MustBeClean()
}
