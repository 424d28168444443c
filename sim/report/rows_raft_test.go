package report_test

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

const (
	northTriesOnce = "{consent: truce, by: north, retry: false}"
	entriesAreLost = "{cut: {from: north, to: [south, isle]}, only: entries}"
)

func truceAnd(steps ...string) string {
	return reporttest.ProposedTruce + "  - " + strings.Join(steps, "\n  - ") + "\n"
}

func TestTheLogsRowAgreesWithTheExpectation(t *testing.T) {
	for seed := range max(12, depth.Cases(60)) {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		var steps []string
		for _, step := range []string{
			entriesAreLost, northTriesOnce, "{isolate: north}", "{consent: truce, by: south}", "{crash: isle}",
			"{heal: everything}", "{wipe: south}", "{restart: everything}",
		} {
			if random.IntN(3) > 0 {
				steps = append(steps, step)
			}
		}
		file := truceAnd(steps...)
		got := reporttest.Text(t, reporttest.PlayOnMachines(t, file), report.Options{Width: 200})
		found := reporttest.PlayOnMachines(t, file+"expect: [{logs: equal}, {logs: conflict}]").Report.Findings
		for i, words := range []string{"all nodes have the same log", "with the most up-to-date log"} {
			if strings.Contains(got, words) != found[i].Held {
				t.Errorf("seed %d: %s, but the report is:\n%s", seed, found[i].Found, got)
			}
		}
	}
}

func TestWhatTheReportSaysAboutRaft(t *testing.T) {
	const isolation, recipe = "{isolate: leader, for: 1d}", `"only: entries"`
	for name, x := range map[string]struct{ file, has, lacks string }{
		"equal logs": {reporttest.ProposedTruce, `\nLogs +all nodes have the same log\n`, `seconds`},
		"one is behind": {truceAnd("{crash: isle}", northTriesOnce),
			`\nLogs +Isle's log is behind\n +the other 2 nodes have the same log\n`, `conflict`},
		"two are behind": {truceAnd(entriesAreLost, northTriesOnce), `Logs +the logs of South and Isle are behind`, recipe},
		"a conflict": {truceAnd(entriesAreLost, northTriesOnce, "{isolate: leader}"),
			`Logs +North's log conflicts with .*\n +the other 2 nodes`, recipe},
		"an overwritten entry": {truceAnd(entriesAreLost, northTriesOnce, isolation, "{at: day 3, heal: everything}"),
			`Logs +all nodes`, recipe},
		"a deposed leader": {truceAnd(isolation, northTriesOnce), `not retried`, `conflict`},
		"a leader that is just cut off": {truceAnd("{at: 61s, isolate: leader}", "{at: 61s, consent: truce, by: north, retry: false}"),
			`stored on North's node, but not committed(?s:.*)North's log conflicts`, recipe},
		"an unanswered move in no log": {"capitals: [a, b, c, d]\nscript: [{propose: truce, by: a}, " +
			"{partition: [[a, b], [c, d]]}, {at: day 2, consent: truce, by: everyone}]",
			`result unknown, since its node sent it`, `could still`},
		"a cut-off follower": {truceAnd("{chair: south}", "{isolate: north}", northTriesOnce), `not retried`, recipe},
		"a crashed leader":   {truceAnd("{crash: leader}", northTriesOnce), `not retried`, recipe},
		"a retried move":     {truceAnd(isolation, "{consent: truce, by: north}"), `queued`, recipe},
	} {
		t.Run(name, func(t *testing.T) {
			got := reporttest.Text(t, reporttest.PlayOnMachines(t, x.file), report.Options{Width: 300})
			if !regexp.MustCompile(x.has).MatchString(got) || regexp.MustCompile(x.lacks).MatchString(got) {
				t.Errorf("want %s, and not %s:\n%s", x.has, x.lacks, got)
			}
		})
	}
}

func TestReportsWithoutNodesSayNothingAboutRaft(t *testing.T) {
	file := truceAnd("{at: 90s, isolate: leader, for: 1d}", northTriesOnce)
	redacted, err := reporttest.PlayOnMachines(t, file).For("south")
	if err != nil {
		t.Fatal(err)
	}
	for _, run := range []*report.Run{redacted, reporttest.RunOfText(t, file, sim.Direct)} {
		got := reporttest.Text(t, run, report.Options{Width: 300})
		if regexp.MustCompile(`Logs|replication|only: entries`).MatchString(got) {
			t.Errorf("the report speaks of Raft:\n%s", got)
		}
	}
}
