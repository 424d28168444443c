package main

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
	"github.com/parley-sim/parley/sim/worker"
)

// Why a flag is refused.
const (
	needsScenario = "needs a scenario: name its file, or leave the flag out"
	needsCluster  = "is for a cluster: leave out the flag, or the file"
)

func refuseFlags(c *cli.Context, why string, names ...string) error {
	if i := slices.IndexFunc(names, c.IsSet); i >= 0 {
		return usagef("%s: --%s %s", c.Command.Name, names[i], why)
	}
	return nil
}

// loadWithoutPrograms reads the one scenario of a command that cannot run programs.
func (e *env) loadWithoutPrograms(c *cli.Context) (*source, error) {
	s, err := e.loadOneWith(c, c.Args().First())
	if err != nil {
		return nil, err
	}
	for id := range sim.Programs(s.Scenario) {
		return nil, usagef("%s: in %s, a program plays %s. First write its moves to a file, with parley run --allow-programs --keep F",
			c.Command.Name, s.File, id)
	}
	return s, nil
}

// playNamed plays the one scenario of a command line.
func (e *env) playNamed(c *cli.Context, watch bool) (*worker.Result, error) {
	s, err := e.loadWithoutPrograms(c)
	if err != nil {
		return nil, err
	}
	results, err := e.play(c.Context, []worker.Job{{Scenario: s.Scenario, Seed: new(seedOf(c, s.Scenario)), On: sim.Virtual, Watch: watch}})
	if err != nil {
		return nil, err
	}
	if results[0].Err != nil {
		return nil, fmt.Errorf("%s could not be played to its end: %w", s.File, results[0].Err)
	}
	return &results[0], nil
}

func (e *env) logOfFile(c *cli.Context) error {
	if err := refuseFlags(c, needsCluster, "watch"); err != nil {
		return err
	}
	played, err := e.playNamed(c, true)
	if err != nil {
		return err
	}
	events, err := played.Events()
	if err != nil {
		return err
	}
	r := played.Report
	at, when, err := momentOfLog(c, r)
	if err != nil {
		return err
	}
	view := report.LogViewAt(r, events, at)
	keepEntries(c, view)
	head := e.wrap(c, text.OneLine(fmt.Sprintf("%s · seed %d · %s", r.Scenario.ID, r.Seed, when)))
	return e.output(c, showLogs(r.Scenario.ID, latestLeader(view), view), head+"\n\n"+view.Table(e.style(c), 0))
}

// momentOfLog returns the time of --when, also in words.
func momentOfLog(c *cli.Context, r *sim.Report) (terms.Instant, string, error) {
	words, start := report.WordsIn(r.Scenario), r.Scenario.Start
	end := start.Add(r.Horizon())
	if !c.IsSet("when") {
		return end + 1, "at the end of the run", nil
	}
	at, err := words.ReadTime(c.String("when"))
	if err != nil {
		return 0, "", usagef("log: --when: %v", err)
	}
	if at < start || at > end {
		span := text.OneLine(words.When(start) + " to " + words.When(end))
		return 0, "", usagef("log: --when %q is outside the run: choose a time from %s", c.String("when"), span)
	}
	return at, words.When(at), nil
}

// keepEntries leaves in the logs what --last and --to ask for.
func keepEntries(c *cli.Context, view *report.LogView) {
	var last, before uint64
	for _, n := range view.Nodes {
		last = max(last, n.LastIndex)
	}
	last = min(last, cmp.Or(c.Uint64("to"), last))
	if c.IsSet("last") {
		before = last - min(last, uint64(c.Int("last")))
	}
	for i := range view.Nodes {
		n := &view.Nodes[i]
		n.Entries = slices.DeleteFunc(n.Entries, func(e node.LogEntry) bool { return e.Index <= before || e.Index > last })
	}
}

func latestLeader(view *report.LogView) (leader string) {
	var latest uint64
	for _, n := range view.Nodes {
		if n.State == "leader" && n.RaftTerm > latest {
			leader, latest = n.Capital, n.RaftTerm
		}
	}
	return leader
}
