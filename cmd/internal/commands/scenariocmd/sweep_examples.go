package scenariocmd

import (
	"context"
	"path/filepath"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
)

// writeExamples writes the files of --examples, if that is set, and names them in the summary.
func writeExamples(e *console.Env, c *cli.Context, w *sweep.Sweep, sum *sweep.Sum, s *sweep.Summary) error {
	folder := c.String("examples")
	if folder == "" {
		return nil
	}
	stop := e.CountSeconds("minimizing examples")
	examples, err := sum.Examples(c.Context, s, func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		return playOnRaft(ctx, e, s)
	})
	if stop(); err != nil {
		return err
	}
	if len(examples) == 0 && s.Failed() == 0 {
		e.PrintErr("parley: no examples were saved, because no fault changed a plan's outcome and no expectation failed")
	}
	files := map[string]string{}
	for _, x := range examples {
		if x.Text != "" {
			files[x.Name] = x.Text
		}
	}
	failedName, failedText := failedExample(e, c, w, s)
	if err := c.Context.Err(); err != nil {
		return err
	}
	if failedName != "" {
		files[failedName] = failedText
	}
	if err := writeScenarios(e, folder, files); err != nil {
		return err
	}
	if failedName != "" {
		s.FailedExample = filepath.Join(folder, failedName)
	}
	for _, x := range examples {
		path := filepath.Join(folder, x.Name)
		if x.Text == "" {
			e.PrintErr("parley: no example was saved for %s (%s): "+
				"those runs had a different outcome when replayed from a file", x.Plan, x.Of.Outcome)
			continue
		}
		if x.Of.Example = path; x.Impatient {
			e.PrintErr("parley: the outcome of %s depends on vote timing as well as faults, and changes with \"answers_wait: true\".\n"+
				"Add this setting to your scenario and rerun the sweep.", path)
		}
	}
	return nil
}

// failedExample returns the file of the first failed run. The name is "" if there is no such file.
func failedExample(e *console.Env, c *cli.Context, w *sweep.Sweep, s *sweep.Summary) (name, text string) {
	if len(s.FailedRuns) == 0 {
		return "", ""
	}
	run := s.FailedRuns[0].Run
	name, text, err := w.FailedExample(c.Context, run, func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		r := e.Pool.Play(ctx, &worker.Job{Scenario: s, On: backendOf(w)})
		return r.Report, r.Err
	})
	if err != nil && c.Context.Err() == nil {
		e.PrintErr("parley: failed run %d was not saved: %v", run, err)
	}
	return name, text
}
