package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/report"
)

func init() { bubble.EnableSeed() } // as the command does

func TestAReportSaysIfTheSeedDidNotReachRaft(t *testing.T) {
	s, err := scenarios.Parse("one.yaml", []byte("scenario: one\ncapitals: {north: {role: mediator}}\nscript: [{at: 1h, say: Hello, by: north}]\n"))
	if err != nil {
		t.Fatal(err)
	}
	for setting, want := range map[string]bool{"randseednop=0": false, "randseednop=1": true} {
		t.Setenv("GODEBUG", setting)
		r, err := sim.Play(t.Context(), s, sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		var text strings.Builder
		if err := report.Text(&text, &report.Run{Scenario: s, Report: r}, report.Options{Width: 200}); err != nil {
			t.Fatal(err)
		}
		if said := strings.Contains(text.String(), "Raft could not be seeded"); r.Unseeded != want || said != want {
			t.Errorf("with %s, Unseeded is %t, want %t. The report:\n%s", setting, r.Unseeded, want, &text)
		}
	}
}
