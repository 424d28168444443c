package report_test

import (
	"fmt"
	"io"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// BenchmarkRunAndReport plays talks with two faults, and writes the report with its causes.
func BenchmarkRunAndReport(b *testing.B) {
	const talks = `scenario: talks
capitals: [lake, north, south, east, west]
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 3d, silence: consent}]}}
plans: {truce: {lasts: 20d}}
script:
  - {at: 0h, propose: truce, by: lake}
  - {at: 1h, crash: east, for: 2h}
  - {at: 9h, isolate: south, for: %s}
  - {at: 1d, consent: truce, by: north}
  - {at: 1d, veto: truce, by: south}
`
	for _, c := range []struct{ name, length string }{{"harmless", "1d"}, {"deciding", "5d"}} {
		b.Run(c.name, func(b *testing.B) {
			s, err := scenarios.Parse("talks.yaml", fmt.Appendf(nil, talks, c.length))
			if err != nil {
				b.Fatal(err)
			}
			for b.Loop() {
				r, err := sim.Play(b.Context(), s, sim.Options{})
				if err == nil {
					err = report.Text(io.Discard, &report.Run{Scenario: s, Report: r}, report.Options{})
				}
				if err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
