package scenariocmd

import (
	"context"
	"io"
	"os"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/cmd/internal/inputs"
	"github.com/parley-sim/parley/cmd/internal/keep"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/worker"
)

// checkKeep returns an error if the run cannot be kept. A run with a slow program can be dear, so
// this is found out before it is played.
func checkKeep(c *cli.Context, sources []*inputs.Source) error {
	name := c.String("keep")
	switch {
	case !c.IsSet("keep"):
		return nil
	case name == "":
		return console.Usagef("run: --keep needs the name of a file")
	case len(sources) > 1:
		return console.Usagef("run: --keep writes one scenario: name one file, not %d", len(sources))
	case len(sim.Programs(sources[0].Scenario)) == 0:
		return console.Usagef("run: no program plays in %s, so there is nothing to keep: "+
			"the same file and seed give the same run again", sources[0].File)
	}
	kept, err := os.Stat(name)
	if played, other := os.Stat(sources[0].File); err == nil && other == nil && os.SameFile(kept, played) {
		return console.Usagef("run: --keep would overwrite the scenario %s: name another file", name)
	}
	f, opened := os.OpenFile(name, os.O_WRONLY|os.O_CREATE, 0o666) // an earlier run in this file stays until there is a new one
	if opened != nil {
		return console.Usagef("a result cannot be written: %v", opened)
	}
	if closed := f.Close(); err == nil || closed != nil {
		return closed
	}
	return os.Remove(name)
}

// keepRun writes the scenario of --keep, if the run was finished. It scripts no more moves than the
// same record needs.
func keepRun(ctx context.Context, e *console.Env, name string, s *inputs.Source, r *sim.Report) error {
	if name == "" || r == nil {
		return nil
	}
	save := func(text string) error {
		return console.WriteFile(name, func(w io.Writer) error {
			_, err := io.WriteString(w, text)
			return err
		})
	}
	first, err := keep.Scenario(s.Named(), r, keep.Programs)
	if err != nil {
		return console.Usagef("run: the run cannot be kept in %s: %v", name, err)
	}
	if err := save(first); err != nil {
		return err
	}
	if r.ProgramFailed() {
		e.PrintErr("%s has the moves until the program failed. Played again, it goes on from there without the program.", name)
		return nil
	}
	for _, scope := range []keep.Scope{keep.Programs, keep.SameInstants, keep.Everybody} {
		text, err := keep.Scenario(s.Named(), r, scope)
		if err != nil {
			continue
		}
		kept, err := scenarios.Parse(name, []byte(text))
		if err != nil {
			continue
		}
		again := e.Pool.Play(ctx, &worker.Job{Scenario: kept, On: sim.Backend(r.On), Brief: true})
		if again.Err != nil || again.Report.RecordHash != r.RecordHash {
			continue
		}
		if scope == keep.Everybody {
			e.PrintErr("%s has the moves of all capitals in its script, and no policies, "+
				"since they would have answered in another order.", name)
		}
		return save(text)
	}
	e.PrintErr("%s has the program's moves, but does not give the same record. "+
		"This happens if several capitals move at the same instant: give them a replies_in such as 1h..2h.", name)
	return console.Exit(sim.StatusUnknown)
}
