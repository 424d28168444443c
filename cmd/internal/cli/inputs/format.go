package inputs

import (
	"context"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// Stored reads a text that 0.20.0 or an earlier release may have stored.
func Stored(file string, text []byte) (*Source, error) {
	s, err := scenarios.ParseFrom(model.StoredUpTo20, file, text)
	return &Source{Scenario: s, Text: edit.WithEarlierFormat(text)}, err
}

// withOneReading refuses a file whose two readings end differently. Otherwise its text gets the line "format: 2",
// so that no variant or saved copy of it is checked again.
func withOneReading(e *console.Env, s *Source) (*Source, error) {
	if s.Format1 == nil {
		return s, nil
	}
	if exerciseOf(s.File) != nil {
		return Stored(s.File, s.Text)
	}
	ctx := context.Background()
	err := sim.CheckFormat(ctx, s.Scenario, func(x *model.Scenario) (*sim.Report, error) {
		played := e.Pool.Play(ctx, &worker.Job{Scenario: x})
		if x == s.Format2 && played.Err == nil {
			s.AsWritten = &played
		}
		return played.Report, played.Err
	})
	s.Earlier = &Source{Scenario: s.Format1, Text: s.Text}
	s.Format1, s.Text = nil, edit.WithFormat(s.Text, 2)
	return s, err
}

// NoteFormat names the reading of a file that 0.20.0 read as format 1, for a command that does not play it as written.
func NoteFormat(e *console.Env, s *Source) {
	if s.Earlier != nil {
		e.PrintErr(`parley: note: %s has no "format" line, so it is read as format 2; `+
			`for the defaults that Parley 0.20 gave it, add "format: 1"`, s.File)
	}
}
