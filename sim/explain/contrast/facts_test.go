package contrast_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/contrast"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// reactingStory returns a file in which no capital makes the same move twice, and a fault to append to it.
func reactingStory(seed uint64) (file, fault string) {
	r := rand.New(rand.NewPCG(seed, 7))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	after := func() string { return pick("", ", after: 5h", ", after: 1d") }
	answerTime := func() string { return pick("at: 20h", "at: 40h", "when: {recorded: amend}"+after()) }
	file = "format: " + pick("1", "2", "2") + `
horizon: 12d
capitals: [a, b, c]
plans: {truce: {terms: {zone: wide}}}
procedure: {rule: unanimous, window: 2d` + pick("", ", silence: consent") + `}
script:
  - {at: 2h, propose: truce, by: a}
  - {at: 9h, veto: truce, citing: zone, by: b}
  - {when: {recorded: veto}` + after() + `, amend: truce, set: {zone: narrow}, by: a}
  - {` + answerTime() + `, consent: truce, by: b}
  - {` + answerTime() + `, ` + pick("consent", "consent", "object") + `: truce, by: c}
`
	start := pick("at: 1h", "at: 8h", "at: 12h", "when: {recorded: veto}")
	length := pick("", ", for: 20h", ", for: 35h", ", for: 3d")
	return file, fmt.Sprintf("  - {%s, %s: %s%s}\n", start, pick("crash", "isolate"), pick("a", "b", "c", "[b, c]"), length)
}

// The comparison reads timelines, and "run" gives it a replay without nodes. This test reads the records of real Raft.
func TestEveryCellIsAFactOfOneRealRun(t *testing.T) {
	cells := 0
	for _, seed := range depth.Seeds(uint64(200)) {
		file, fault := reactingStory(seed)
		runs := [2]*sim.Report{play(t, file), play(t, file+fault)}
		changed := runs[contrast.Changed]
		for _, base := range []*sim.Report{runs[contrast.Base], account.RunOf(changed.Scenario, changed).Faultless()} {
			c := contrast.Of(base, changed, "truce")
			for side, run := range runs {
				got, want := c.Outcomes[side].View, &run.Plans[0]
				if got.Outcome != want.Outcome || got.Version != want.Version || got.DecidedAt != want.DecidedAt {
					t.Errorf("seed %d: run %d has another outcome:\n%s%s", seed, side, file, fault)
				}
				for _, row := range c.Rows {
					cells++
					if !isFact(run, &row, &row.Cells[side]) {
						t.Errorf("seed %d: run %d lacks %+v of %v:\n%s%s", seed, side, row.Cells[side], row.Moves, file, fault)
					}
				}
			}
		}
	}
	if cells == 0 {
		t.Error("no runs differed")
	}
}

func isFact(run *sim.Report, row *contrast.Row, c *contrast.Cell) bool {
	if row.Kind == contrast.Deadline {
		return run.Plans[0].DecidedAt == c.At
	}
	isFalse := func(m *terms.Move) bool { return !hasState(run, m, c) || !hasRemark(run, m, c) }
	return !slices.ContainsFunc(row.Moves, isFalse)
}

// placeOf returns the index of a move in the record, or -1 unless the rules took it.
func placeOf(run *sim.Report, m *terms.Move) int {
	return slices.IndexFunc(run.Record, func(e terms.Entry) bool {
		return e.Move.Capital == m.Capital && e.Move.Verb == m.Verb && !e.Result.Refused
	})
}

func hasState(run *sim.Report, m *terms.Move, c *contrast.Cell) bool {
	i := placeOf(run, m)
	result := slices.IndexFunc(run.Timeline, func(it sim.Item) bool {
		return it.Kind == sim.ItemMove && it.Move.Capital == m.Capital && it.Move.Verb == m.Verb
	})
	switch {
	case c.State == contrast.NotMade || c.State == contrast.Uncommitted:
		return result < 0
	case c.State == contrast.Refused:
		return i < 0 && (c.At == 0 || result >= 0 && run.Timeline[result].At == c.At)
	case i < 0:
		return false
	}
	version := 1
	if amended := placeOf(run, &terms.Move{Capital: "a", Verb: terms.VerbAmend}); amended >= 0 && amended < i {
		version = 2
	}
	at := run.Record[i].Move.Time
	return c.At <= at && at <= max(c.At, c.Until) && (c.Version == 0 || c.Version == version)
}

func hasRemark(run *sim.Report, m *terms.Move, c *contrast.Cell) bool {
	decided := run.Plans[0].DecidedAt
	switch c.Remark {
	case contrast.PastDeadline:
		return c.At.Sub(decided) == c.Late
	case contrast.VoteOver:
		return decided != 0 && decided <= c.At
	case contrast.Needed:
		return placeOf(run, c.Others[0]) < 0
	case contrast.After:
		return !slices.ContainsFunc(c.Others, func(x *terms.Move) bool { return placeOf(run, x) > placeOf(run, m) })
	case contrast.Delayed:
		return slices.ContainsFunc(run.Waits, func(w sim.Wait) bool { return w.Capital == m.Capital && w.Verb == m.Verb })
	}
	return true
}

func TestOnePairingServesAllPlans(t *testing.T) {
	for _, l := range []grown.Long{{Plans: 15, Replaces: true}, {Plans: 15, LosesQuorum: true}} {
		changed := play(t, string(l.Scenario()))
		base := account.RunOf(changed.Scenario, changed).Faultless()
		contrastOf := contrast.OfEach(base, changed)
		for _, v := range changed.Plans {
			if !reflect.DeepEqual(contrastOf(v.ID), contrast.Of(base, changed, v.ID)) {
				t.Errorf("%+v: the contrast of %s depends on the plans before it", l, v.ID)
			}
		}
	}
}
