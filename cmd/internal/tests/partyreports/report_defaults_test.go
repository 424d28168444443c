//go:build !short

package partyreports_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	htmlpage "github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
	"github.com/parley-sim/parley/sim/trace"
)

// everyOutput returns what the exported functions make of a run.
func everyOutput(t *testing.T, run *report.Run) string {
	t.Helper()
	var b strings.Builder
	o, two := report.Options{}, []report.Run{*run, *run}
	version, err := run.For("ka")
	if err != nil {
		t.Fatal(err)
	}
	traced := &trace.Run{Scenario: run.Scenario, Seed: run.Seed, On: run.On, Report: run.Report}
	warnings, _ := report.Warnings(run, nil)
	values := []any{
		report.JSON(two), report.JSON([]report.Run{*version}), report.Bargaining(run), report.Machines(run), report.Plans(run),
		report.Captions(run), report.Preface(run), report.OwnLimits(run),
		report.OutgoingOf(run).String(), report.WhyUnfinished(run),
		warnings, run.AboutMachines(0), report.TellApart(two)[1].Seed, report.WithoutIDs(run)[0].Seed,
		report.NewStream(run.Report, o).End(run, ""), htmlpage.Film(traced),
	}
	err = errors.Join(report.Text(&b, run, o), report.Summary(&b, run, o), report.JUnit(&b, two), json.NewEncoder(&b).Encode(values),
		htmlpage.Write(&b, "", &htmlpage.Run{Run: traced}, &htmlpage.Run{Run: traced, For: "ka"}))
	if err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestAReportNamesTheRunThatWasPlayed(t *testing.T) {
	for _, n := range depth.Seeds[uint64](20, 2, 3) {
		random := rand.New(rand.NewPCG(n, 2))
		source := grown.Eventful(random.Uint64())
		for !reporttest.IsValid(source) {
			source = grown.Eventful(random.Uint64())
		}
		s := reporttest.Parse(t, source+"seed: 5\n")
		seed := random.Int64N(1000) * int64(n%3) // every third seed is 0
		played, err := sim.Play(t.Context(), s, sim.Options{Seed: &seed, On: []sim.Backend{sim.Direct, sim.Virtual}[n%2]})
		if err != nil {
			t.Fatal(err)
		}
		whole := report.Run{Scenario: s, Seed: seed, On: played.On, Report: played, Verbose: random.IntN(2) == 0}
		want := everyOutput(t, &whole)
		if !strings.Contains(want, fmt.Sprint("seed ", seed)) {
			t.Fatalf("case %d: no output names the seed %d", n, seed)
		}
		for _, run := range []report.Run{{Scenario: s}, {Seed: seed}, {On: played.On}} {
			run.Report, run.Verbose = played, whole.Verbose
			given := run
			if got := everyOutput(t, &run); got != want {
				t.Fatalf("case %d, seed %d: the outputs differ from those of a complete Run: %.300s", n, seed, reporttest.FirstDifference(got, want))
			}
			if run != given {
				t.Fatalf("case %d: the caller's Run was changed", n)
			}
		}
	}
}
