package proof

import (
	"bytes"
	"fmt"
	"io"
	"runtime"
	"testing"
	"time"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

var narrow = text.Options{Width: 100}

// longRecord adopts plans. Each meets an objection and a refused move, and expires.
func longRecord(t testing.TB, plans, movesPerPlan int, withReports bool) []byte {
	c := newConference(t, terms.Stage{Rule: terms.Rule{Kind: terms.RuleUnanimous}})
	for i := range plans {
		plan := fmt.Sprint("p", i)
		proposed := proposal(plan, "un")
		proposed.Draft.Lasts = 5
		c.submit("kyiv", proposed)
		c.submit("moscow", terms.Move{Verb: terms.VerbObject, Plan: plan})
		c.submit("moscow", terms.Move{Verb: terms.VerbConsent, Plan: plan})
		if withReports {
			c.submit("kyiv", terms.Move{Verb: terms.VerbReport, Plan: plan, Against: "moscow", Incident: "shelling"})
		}
		c.now += 10
		c.submit("london", terms.Move{Verb: terms.VerbVeto, Plan: plan})
		for len(c.log) <= (i+1)*movesPerPlan {
			c.submit("london", terms.Move{Verb: terms.VerbSay, Text: "hello"})
		}
	}
	return c.write(c.log)
}

func mustRead(t testing.TB, file []byte) *record.Backup {
	b, err := record.ReadBackup(bytes.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// Allocated bytes stand for work here, since they do not depend on the machine's speed.
func TestWorkIsInProportionToTheRecord(t *testing.T) {
	small, large := mustRead(t, longRecord(t, 30, 6, true)), mustRead(t, longRecord(t, 240, 6, true))
	if got := len(Of(large).Agreed); got != 240 {
		t.Fatalf("%d plans are adopted, want 240", got)
	}
	for name, work := range map[string]func(*Proof){
		"Describe":   func(p *Proof) { p.Describe(narrow) },
		"Brief":      func(p *Proof) { p.Brief(narrow) },
		"WriteMoves": func(p *Proof) { _ = p.WriteMoves(io.Discard, 1, narrow) }, // Discard does not fail
	} {
		allocated := func(b *record.Backup) float64 {
			var before, after runtime.MemStats
			b.Entries()
			runtime.ReadMemStats(&before)
			work(Of(b))
			runtime.ReadMemStats(&after)
			return float64(after.TotalAlloc - before.TotalAlloc)
		}
		if ratio := allocated(large) / allocated(small); ratio > 10 {
			t.Errorf("%s allocates %.1f times as much for 8 times the plans", name, ratio)
		}
	}
}

// BenchmarkLongRecord gives the time of parley verify for 200,000 moves, as a multiple of that for 20,000.
func BenchmarkLongRecord(b *testing.B) {
	small, large := longRecord(b, 100, 200, false), longRecord(b, 1000, 200, false)
	verify := func(file []byte) float64 {
		runtime.GC()
		start := time.Now()
		Of(mustRead(b, file)).Describe(narrow)
		return time.Since(start).Seconds()
	}
	var short, long float64
	for b.Loop() {
		short, long = short+verify(small), long+verify(large)
	}
	b.ReportMetric(long/short, "ratio")
}
