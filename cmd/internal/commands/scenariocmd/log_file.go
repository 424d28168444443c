package scenariocmd

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

func logOfFile(e *console.Env, c *cli.Context) error {
	if err := console.RefuseFlags(c, inputs.NeedsCluster, "watch"); err != nil {
		return err
	}
	played, err := inputs.PlayNamed(e, c, true)
	if err != nil {
		return err
	}
	events, err := played.Events()
	if err != nil {
		return err
	}
	r := played.Report
	at, fraction, when, err := momentOfLog(c, r)
	if err != nil {
		return err
	}
	view := report.LogViewWithin(r, events, at, fraction)
	keepEntries(c, view)
	head := e.Wrap(c, text.OneLine(fmt.Sprintf("%s · seed %d · %s", r.Scenario.ID, r.Seed, when)))
	return e.Output(c, showLogs(r.Scenario.ID, latestLeader(view), view), head+"\n\n"+view.Table(e.Style(c), 0))
}

// momentOfLog returns the time of --when, also in words.
func momentOfLog(c *cli.Context, r *sim.Report) (terms.Instant, model.Millis, string, error) {
	words, start := wording.WordsIn(r.Scenario), r.Scenario.Start
	end := start.Add(r.Horizon())
	if !c.IsSet("when") {
		return end + terms.Instant(terms.Minute), 0, "at the end of the run", nil
	}
	at, fraction, err := words.ReadTime(c.String("when"))
	if err != nil {
		return 0, 0, "", console.Usagef("log: --when: %v", err)
	}
	if at < start || at > end || at == end && fraction > 0 {
		span := text.OneLine(words.When(start) + " to " + words.When(end))
		return 0, 0, "", console.Usagef("log: --when %q is outside the run; use a time from %s", c.String("when"), span)
	}
	return at, fraction, words.WithSeconds(r.Scenario.UsesSeconds || at.Time().Second() > 0 || fraction > 0).Plus(fraction).When(at), nil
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
