package scenariocmd

import (
	"cmp"
	"context"
	"errors"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/cmd/internal/cluster/keep"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// checkKeep returns an error if the run cannot be kept. A run with a slow program can be dear, so
// this is found out before it is played.
func checkKeep(c *cli.Context, sources []*inputs.Source) error {
	name := c.String("keep")
	switch {
	case !c.IsSet("keep"):
		return nil
	case name == "":
		return console.Usagef("run: --keep requires a file name")
	case len(sources) > 1:
		return console.Usagef("run: --keep expects one scenario file, got %d", len(sources))
	case len(sim.Programs(sources[0].Scenario)) == 0:
		return console.Usagef("run: --keep has nothing to save, because %s uses no external program\n"+
			"To repeat the run, use the same file and seed.", sources[0].File)
	}
	return nil
}

// keepRun writes the scenario of --keep, if the run was finished.
func keepRun(ctx context.Context, e *console.Env, name string, s *inputs.Source, r *sim.Report) error {
	if name == "" || r == nil {
		return nil
	}
	first, err := keep.Scenario(s.Named(), r, keep.Programs)
	if err != nil {
		return console.Usagef("run: cannot save the run to %s: %v", name, err)
	}
	if !console.IsStream(name) { // the moves are safe even if the replays are killed
		if err := e.WriteBytes(name, []byte(first)); err != nil {
			return err
		}
	}
	text, differs := scriptToKeep(ctx, e, name, s, r)
	text = inputs.Runnable(e, cmp.Or(text, first))
	return errors.Join(e.WriteBytes(name, []byte(text)), differs)
}

// scriptToKeep returns the scenario that scripts no more moves than the same record needs, or "" if there is none.
func scriptToKeep(ctx context.Context, e *console.Env, name string, s *inputs.Source, r *sim.Report) (string, error) {
	if r.ProgramFailed() {
		e.PrintErr("%s contains the moves made before the program failed. "+
			"Running this file continues the scenario without the program.", name)
		return "", nil
	}
	for _, scope := range []keep.Scope{keep.Programs, keep.SameInstants, keep.Everybody} {
		text := reproducing(ctx, e, s.Named(), r, scope)
		if text == "" && s.Unnamed { // with an id, other messages can get lost
			text = reproducing(ctx, e, s.Text, r, scope)
		}
		if text == "" {
			continue
		}
		if scope == keep.Everybody {
			e.PrintErr("In %s, all automatic moves were saved as script steps to preserve their order.", name)
		}
		return text, nil
	}
	e.PrintErr("%s contains the program's moves, but does not reproduce the record.\n"+
		"This happens when several capitals move at the same instant. Set their replies_in to a range such as 1h..2h.", name)
	return "", console.Exit(sim.StatusUnknown)
}

// reproducing returns a file with the moves of a scope as steps, or "" if that does not give the record of the run.
func reproducing(ctx context.Context, e *console.Env, file []byte, r *sim.Report, scope keep.Scope) string {
	text, err := keep.Scenario(file, r, scope)
	if err != nil {
		return ""
	}
	kept, err := scenarios.Parse(r.Scenario.File, []byte(text))
	if err != nil {
		return ""
	}
	again := e.Pool.Play(ctx, &worker.Job{Scenario: kept, On: sim.Backend(r.On), Brief: true})
	if again.Err != nil || again.Report.RecordHash != r.RecordHash {
		return ""
	}
	return text
}
