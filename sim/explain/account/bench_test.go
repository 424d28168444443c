package account_test

import (
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
)

// BenchmarkCauses plays a run with three faults, and gives its account. The ratio is the time with the
// replays that single out a fault, over the time without them.
func BenchmarkCauses(b *testing.B) {
	const talks = `scenario: s
capitals: [lake, north, south, east, west]
procedures: {talks: {stages: [` + bothMust + `]}}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: lake}
  - {at: 1h, crash: east, for: 2h}
  - {at: 1d, consent: truce, by: [north, south]}
`
	for _, c := range []struct {
		name, faults string
		culprits     int
	}{
		{"none-decided", "  - {at: 5h, crash: west, for: 2h}\n  - {at: 9h, isolate: south, for: 1d}\n", 0},
		{"one-of-three", "  - {at: 5h, crash: west, for: 2h}\n  - {at: 9h, isolate: south, for: 5d}\n", 1},
		{"one-of-three-on-raft", "  - {at: 5h, drop: [east, west], rate: 30%, for: 2h}\n  - {at: 9h, isolate: south, for: 5d}\n", 1},
	} {
		b.Run(c.name, func(b *testing.B) {
			s, err := scenarios.Parse("s.yaml", edit.WithEarlierFormat([]byte(talks+c.faults)))
			if err != nil {
				b.Fatal(err)
			}
			var played, plain, replayed time.Duration
			for b.Loop() {
				var r *sim.Report
				if played += timed(func() { r, err = sim.Play(b.Context(), s, sim.Options{}) }); err != nil {
					b.Fatal(err)
				}
				var told []*account.Plan
				plain += timed(func() { account.WithoutReplays(new(*r)) }) // a copy shares no replays
				replayed += timed(func() { told = account.Of(r) })
				if got := len(told[0].Culprits); got != c.culprits {
					b.Fatalf("%d faults decided, want %d", got, c.culprits)
				}
			}
			b.ReportMetric(float64(played+replayed)/float64(played+plain), "ratio")
		})
	}
}

func timed(do func()) time.Duration {
	start := time.Now()
	do()
	return time.Since(start)
}
