package scenariocmd

import (
	"errors"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/trace"
)

// partyCopy is a run as the party that --for names may see it.
type partyCopy struct {
	version *report.Run
	forPage *trace.Run // not redacted yet: a page does that itself
}

// copyFor makes a party's copy of a run, and prints what its sender should know. Unless --simulated is given,
// it plays the scenario again without its policies, so that no outcome or date depends on them.
func copyFor(e *console.Env, c *cli.Context, run report.Run) (partyCopy, error) {
	if !c.Bool("simulated") {
		script := briefing.ScriptOnly(run.Scenario)
		err := briefing.CheckVotes(c.Context, run.Scenario, script, &run.Seed)
		if _, isMisplaced := errors.AsType[*briefing.MisplacedVoteError](err); isMisplaced {
			return partyCopy{}, console.Usagef("%v", err)
		}
		if err != nil {
			return partyCopy{}, err
		}
		job := worker.Job{Scenario: script, Seed: &run.Seed, On: sim.Virtual}
		if run.On == string(sim.Direct) {
			job.On = sim.Direct
		}
		results, err := e.Play(c.Context, []worker.Job{job})
		if err != nil {
			return partyCopy{}, err
		}
		if run.Report, run.Err = results[0].Report, results[0].Err; run.Err != nil {
			return partyCopy{}, run.Err
		}
	}
	version, err := run.For(console.PartyOf(c.String("for"), run.Scenario))
	if err != nil {
		return partyCopy{}, err
	}
	list := report.OutgoingOf(version)
	hasPolicy := func(p model.Party) bool { return p.Policy != nil }
	if !c.Bool("simulated") && slices.ContainsFunc(run.Scenario.Parties, hasPolicy) {
		list.Notes = append(list.Notes, "The copy counts only the scripted moves that depend on no computed vote, so its outcomes can differ from yours. "+
			"--simulated adds the computed votes and offers, which can reveal limits.")
	}
	e.PrintOutgoing(list)
	forPage := &trace.Run{Scenario: run.Scenario, Seed: run.Seed, Report: run.Report}
	if run.Err != nil {
		forPage.Failed = run.Err.Error()
	}
	return partyCopy{version, forPage}, nil
}

// copyOfTrace is like copyFor, for a run that only a page shows.
func copyOfTrace(e *console.Env, c *cli.Context, t *trace.Run) (*trace.Run, error) {
	if err := console.CheckFor(c, t.Scenario); err != nil {
		return nil, err
	}
	run := report.Run{Scenario: t.Scenario, Seed: t.Seed, On: t.On, Report: t.Report}
	if t.Failed != "" {
		run.Err = errors.New(t.Failed)
	}
	x, err := copyFor(e, c, run)
	return x.forPage, err
}
