package sweep_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
	"github.com/parley-sim/parley/sim/report/chart"
)

const slowSouth = `format: 2
capitals: {north: , south: {policy: {replies_in: 60h}}}
procedure: {rule: unanimous, window: 4d}
expect: [{plan: truce, is: adopted}]
script:
  - {at: day 1, propose: truce, terms: {line: river}, by: north}
`

// summaryOf plays a sweep without nodes. The function change, which can be nil, alters each result.
func summaryOf(t *testing.T, text string, change func(*sweep.Result), vary ...string) *sweep.Summary {
	w := sweepWith(t, sweep.Config{Text: text, Runs: 400, Seed: 1, Direct: true, Vary: vary})
	sum := w.NewSum(sweep.Shard{})
	check(t, w.PlayAll(t.Context(), sweep.Shard{}, 1, w.OnStateMachine, func(r *sweep.Result) error {
		if change != nil {
			change(r)
		}
		sum.Add(r)
		return nil
	}))
	return sum.Summary()
}

func TestOnlyEqualRunsArePlayedOnce(t *testing.T) {
	for more, want := range map[string]int32{"south.replies_in=1d": 3, "seed": 48, "crashes=2/d": 48} {
		w := sweepWith(t, sweep.Config{Text: slowSouth, Runs: 50, Vary: []string{"window=1d,2d,5d", more}})
		var played atomic.Int32
		player := w.WithoutRepeats(func(ctx context.Context, run int) (*sweep.Result, error) {
			played.Add(1)
			return w.OnStateMachine(ctx, run)
		})
		check(t, w.PlayAll(t.Context(), sweep.Shard{}, 4, player, func(*sweep.Result) error { return nil }))
		if played.Load() != want {
			t.Errorf("with %s, %d runs were played, want %d", more, played.Load(), want)
		}
	}
}

func TestASeedWithoutEffectIsNoEvidence(t *testing.T) {
	s := summaryOf(t, slowSouth, nil, "window=1d,5d", "seed")
	wantParts(t, textOf(t, s.Answer()), "1 of 2 cases", "1d LAPSED 5d ADOPTED", "Seed has no effect")
}

func TestManyCasesAreCountedOnceEach(t *testing.T) {
	s := summaryOf(t, slowSouth, nil, "window=1d,2d,3d,4d,5d,6d", "south.replies_in=12h,36h,60h,84h,108h,132h")
	wantParts(t, textOf(t, s.Answer()), "21 of 36 cases", "depending on truce.window", "depending on south.replies_in")
	var page strings.Builder
	check(t, chart.Page(&page, "", s.Page()...))
	green, red := strings.Count(page.String(), `"--share: 1"`), strings.Count(page.String(), `"--share: 0"`)
	if green != 21 || red != 15 {
		t.Errorf("the grid has %d adopted cells and %d others, want 21 and 15", green, red)
	}
}

func TestAlternatingOutcomesGiveNoRanges(t *testing.T) {
	s := summaryOf(t, slowSouth, func(r *sweep.Result) {
		if r.Run%2 == 0 {
			r.Plans["truce"].Outcome = terms.Lapsed
		}
	}, "window=61h..20d")
	wantParts(t, textOf(t, s.Answer()), "How it ended")
}

func TestPlansThatNeverChangeShareALine(t *testing.T) {
	const more = "  - {at: day 1, propose: aid, terms: {food: true}, by: north}\n" +
		"  - {at: day 1, propose: swap, terms: {prisoners: all}, by: north}\n"
	s := summaryOf(t, slowSouth+more, nil, "truce.window=1d,5d")
	wantParts(t, textOf(t, s.Answer()), "1d LAPSED 5d ADOPTED", "In every case, aid is ADOPTED; swap is ADOPTED.")
}

func TestATechnicalFailureHasItsOwnRow(t *testing.T) {
	for technical, words := range map[string]string{
		sweep.Unfinished: "the simulation could not finish", sweep.CheckFailed: "a consistency check failed",
	} {
		s := summaryOf(t, slowSouth, func(r *sweep.Result) {
			if r.Run == 399 { // this run repeats a case that has finished before
				r.Technical, r.Plans = technical, nil
			}
		}, "window=1d,5d")
		wantParts(t, textOf(t, s.Answer()), "1 of 2 cases with a known outcome", "UNKNOWN ("+words+")", "Nodes "+words)
	}
}

func TestAFileThatPassesIsNoFailedExample(t *testing.T) {
	w := sweepWith(t, sweep.Config{Text: slowSouth, Runs: 2, Direct: true, Vary: []string{"window=1d,2d"}})
	name, _, err := w.FailedExample(t.Context(), 1, func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		if s.ID != w.Base.ID { // the saved file
			s = w.Base
		}
		return sim.Play(ctx, s, sim.Options{On: sim.Direct})
	})
	if name != "" || err == nil || !strings.Contains(err.Error(), "same expectation") {
		t.Errorf("got the file %q and the error %v", name, err)
	}
}

func TestAnOverviewNamesTheInputsThatItLeavesOut(t *testing.T) {
	text := strings.Replace(slowSouth, "north: ,", "north: {policy: consent},", 1)
	s := summaryOf(t, text, nil, "window=1d..6d", "replies_in=1d..6d")
	wantParts(t, textOf(t, s.Answer()), "Not shown: north.replies_in, which can matter")
	wantParts(t, textOf(t, s.Page()), "Not shown: north.replies_in, which can matter")
}

func TestAnInputOfAPolicySaysWhatTheFileLacks(t *testing.T) {
	for spec, want := range map[string]string{
		"north.replies_in=1d,2d": "give the capital a policy",
		"south.red_lines=on,off": "both a policy and this setting",
		"walk_away=1..9":         "both a policy and this setting",
		"west.replies_in=1d,2d":  "unknown input",
	} {
		_, err := sweepOf(t, slowSouth, spec)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", spec, err, want)
		}
	}
}

func TestVotesBeforeTheProposalAreMentioned(t *testing.T) {
	file := slowSouth + `  - {when: {plan: truce, is: adopted}, propose: aid, terms: {route: river}, by: south}
  - {at: day 3, consent: aid, by: north}
`
	s := summaryOf(t, file, nil, "south.replies_in=1d,3d")
	wantParts(t, textOf(t, s.Answer()), "3d LAPSED", "In 1 case, scripted votes on aid came before the proposal")
}

func TestDifferentAdoptedVersionsAreShown(t *testing.T) {
	s := summaryOf(t, slowSouth+"  - {at: day 3, amend: truce, set: {line: ridge}, by: north}\n", nil,
		"south.replies_in=1d,60h", "window=9d")
	wantParts(t, textOf(t, s.Answer()), "ADOPTED as v1", "ADOPTED as v2")

	s = summaryOf(t, slowSouth+"  - {at: day 3, amend: truce, set: {line: ridge}, by: north}\n", nil,
		"south.replies_in=1d..60h", "window=9d")
	wantParts(t, textOf(t, s.Answer()), "ADOPTED as v1", "ADOPTED as v2")
}

func TestARangeInWholeDaysSaysSo(t *testing.T) {
	const note = "was tried only in steps of"
	wantParts(t, textOf(t, summaryOf(t, slowSouth, nil, "window=24h..120h").Answer()), "24h..120h "+note+" 1d.")
	if got := textOf(t, summaryOf(t, slowSouth, nil, "window=25h..120h").Answer()); strings.Contains(got, note) {
		t.Errorf("this range has every minute, but: %s", got)
	}
	if got := textOf(t, summaryOf(t, slowSouth, nil, "window=1d..3d", "south.replies_in=1d..3d").Answer()); strings.Count(got, note) != 1 {
		t.Errorf("want one note for two equal ranges: %s", got)
	}
}

func TestAPlanThatOutlastsTheRunNamesTheHorizon(t *testing.T) {
	noWindow := strings.Replace(slowSouth, ", window: 4d", "", 1)
	const replies = "south.replies_in=1d,40d"
	got := textOf(t, summaryOf(t, noWindow, nil, replies).Answer())
	wantParts(t, got, "In 1 case, truce was still open when the run ended", `"horizon"`)

	got = textOf(t, summaryOf(t, noWindow+"horizon: 60d\n", nil, replies).Answer())
	wantParts(t, got, "adopted in 2 of 2 cases")
	if strings.Contains(got, "horizon") {
		t.Errorf("every vote has closed, but: %s", got)
	}
}

func TestTargetsThatRandomFaultsSkipAreNamed(t *testing.T) {
	const talks = "format: 2\ncapitals: [north, south, isle]\nscript:\n  - {propose: truce, by: north}\n"
	for _, c := range []struct{ fault, vary, want string }{
		{"crash: [south, isle]", "crashes=1/d", "Random crashes skip South and Isle, which"},
		{"cut: [north, isle]", "cuts=1/d", "Random cuts skip 1 of the 3 links, which"},
		{"cut: [north, isle]", "crashes=1/d", ""},
	} {
		file := talks + "  - {at: day 20, for: 1min, " + c.fault + "}\n"
		w := sweepWith(t, sweep.Config{Text: file, Runs: 2, Vary: []string{c.vary}})
		sum := w.NewSum(sweep.Shard{})
		sum.Add(w.Unfinished(1))
		got := textOf(t, sum.Summary().Answer())
		wantParts(t, got, c.want)
		if c.want == "" && strings.Contains(got, "skip") {
			t.Errorf("%s with %s skips nothing, but: %s", c.vary, c.fault, got)
		}
	}
}
