// Package reporttest plays scenarios and checks their reports, for the tests of reports and of their wording. Only
// tests import it.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package reporttest

import (
	"context"
	"errors"
	"os/exec"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// Parse returns the scenario that a text describes.
func Parse(t *testing.T, src string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", edit.WithEarlierFormat([]byte(src)))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// IsValid reports whether the parser accepts the text of a scenario.
func IsValid(src string) bool {
	_, err := scenarios.Parse("test.yaml", []byte(src))
	return err == nil
}

// Play plays a scenario without machines.
func Play(t *testing.T, s *model.Scenario) *report.Run {
	t.Helper()
	program, err := sim.Compile(s)
	if err != nil {
		t.Fatal(err)
	}
	return &report.Run{Scenario: s, Seed: s.Seed, On: string(sim.Direct), Report: program.Play(s.Seed), NoMachines: true}
}

// PlayDirect plays a file, or the scenario of the library with this id, without machines.
func PlayDirect(t *testing.T, name string) *report.Run {
	t.Helper()
	file, src, err := scenarios.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse(file, edit.WithEarlierFormat(src))
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.PlayVariant(context.Background(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	return &report.Run{Scenario: s, Seed: s.Seed, On: r.On, Report: r, NoMachines: true}
}

// PlayOnMachines plays the text of a scenario on simulated machines, and starts its programs.
func PlayOnMachines(t *testing.T, src string) *report.Run {
	t.Helper()
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("NOT RUN: the programs are shell scripts")
	}
	s := Parse(t, src)
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{Programs: true, Patience: time.Minute})
	if err != nil {
		t.Fatal(err)
	}
	return &report.Run{Scenario: s, Seed: s.Seed, On: r.On, Report: r}
}

// PlayWritten plays a file with its faults, on Raft if that is asked for or needed.
func PlayWritten(t testing.TB, file string, onRaft bool) *sim.Report {
	t.Helper()
	s, err := scenarios.Parse("", edit.WithEarlierFormat([]byte(file)))
	if err != nil {
		t.Fatalf("%v\n%s", err, file)
	}
	var r *sim.Report
	if !onRaft {
		program, wrong := sim.Compile(s)
		if wrong != nil {
			t.Fatal(wrong)
		}
		r, err = program.PlayFaults(s.Seed)
	}
	if onRaft || errors.Is(err, sim.ErrNeedsRaft) {
		r, err = sim.PlayVariant(t.Context(), s, sim.Options{})
	}
	if err != nil || !r.ChecksHeld() {
		t.Fatalf("the run or a check failed: %v\n%s", err, file)
	}
	return r
}

// RunOfText plays the text of a scenario on a backend. All checks must hold.
func RunOfText(t *testing.T, file string, on sim.Backend) *report.Run {
	t.Helper()
	s, err := scenarios.Parse("talks.yaml", edit.WithEarlierFormat([]byte(file)))
	if err != nil {
		t.Fatalf("%v\n%s", err, file)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: on})
	if err != nil || !r.ChecksHeld() {
		t.Fatalf("the run or a check has failed: %v\n%s", err, file)
	}
	return &report.Run{Scenario: s, Seed: s.Seed, On: string(on), Report: r}
}

// NewRun returns the run that has this report.
func NewRun(r *sim.Report) *report.Run {
	return &report.Run{Scenario: r.Scenario, Seed: r.Seed, On: r.On, Report: r}
}
