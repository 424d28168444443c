package stress_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// Cedar's consent is late, too, but it is for version 1, which fails anyway.
func TestARowNamesTheLateAmendmentAndTheDependentPlan(t *testing.T) {
	r, verbose := stressed(t, `format: 2
capitals: [ash, birch, cedar, dale, elm]
procedure: {rule: 2/3, veto: [birch], window: 4d}
plans: {truce: {terms: {monitors: OSCE}}, swap: {terms: {swap: all}, requires: truce}}
script:
  - {at: day 1, propose: truce, by: ash}
  - {at: day 2, consent: truce, by: [cedar, dale, elm]}
  - {at: day 2, veto: truce, citing: monitors, by: birch}
  - {at: day 3, amend: truce, set: {monitors: joint}, by: cedar}
  - {at: day 4, consent: truce, by: [ash, birch, dale, elm]}
  - {at: day 6, propose: swap, by: dale}
  - {at: day 7, consent: swap, by: [ash, birch, cedar, elm]}
`, quickly)
	wantText(t, wording.Clean(shortText(r)),
		"Cedar down day 2 3d1m Cedar's amendment misses the deadline truce rejected, swap not in force")
	wantText(t, verbose,
		"day 2, 00:00: truce is rejected; swap is still not in force at the end (for truce, Cedar's amendment misses the deadline).")
}

// shortStories returns the first seeds whose stories have at most four plans, of which one requires another.
// A search of twelve plans takes seconds.
func shortStories(n int) (seeds []uint64) {
	for seed := uint64(0); len(seeds) < n; seed++ {
		if story := grown.SeveralWithoutFaults(seed); strings.Contains(story, "requires") && !strings.Contains(story, "p5") {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}

func TestAFindingHasTheCauseThatRunGives(t *testing.T) {
	t.Parallel()
	var causes, dependents int
	for _, seed := range shortStories(depth.Cases(10)) {
		story := grown.SeveralWithoutFaults(seed)
		base := must(quickly(t.Context(), parse(t, story)))
		r := surviving(t, story, 5*terms.Day)
		for _, f := range r.Findings {
			plans := map[string]*account.Plan{}
			for _, p := range account.Of(must(quickly(t.Context(), parse(t, f.Text)))) {
				plans[p.View.ID] = p
			}
			where := fmt.Sprintf("seed %d, %s", seed, f.Steps)
			decided := plans[stress.OriginOf(f)]
			for decided.Through != "" {
				decided = plans[decided.Through]
			}
			if len(decided.Deciding) > 0 {
				causes++
				checkCause(t, where, stress.EffectOf(f), decided.Deciding)
			}
			for i, was := range base.Plans {
				p := plans[was.ID]
				isOfFinding := slices.ContainsFunc(f.Changes, func(c stress.Change) bool { return c.ID == p.Through })
				if !isOfFinding || !account.HasHeld(&base.Plans[i]) || account.HasHeld(p.View) {
					continue
				}
				if dependents++; !strings.Contains(r.Sentence(f), was.ID+" ") {
					t.Errorf("%s: %s is stopped, but the finding is: %s", where, was.ID, r.Sentence(f))
				}
			}
		}
	}
	if t.Log(causes, dependents); causes == 0 || dependents < depth.Floor(5) {
		t.Errorf("only %d causes and %d dependent plans were checked", causes, dependents)
	}
}

// checkCause checks that an effect names the capitals and the kinds of some moves, and no others.
func checkCause(t *testing.T, where, effect string, deciding []account.Hindrance) {
	t.Helper()
	for _, name := range []string{"North", "South", "Isle", "Hill", "Lake"} {
		decides := slices.ContainsFunc(deciding, func(h account.Hindrance) bool { return strings.EqualFold(h.Move.Capital, name) })
		isCounted := strings.HasPrefix(effect, fmt.Sprint(len(deciding), " "))
		if moves, _, _ := strings.Cut(effect, " after "); decides != strings.Contains(moves, name) && !isCounted {
			t.Errorf("%s: the effect is %q, but that %s decides is %t", where, effect, name, decides)
		}
	}
	for _, h := range deciding {
		if noun, _, _ := strings.Cut(wording.MoveNoun(&h.Move), " "); !strings.Contains(effect, noun) {
			t.Errorf("%s: the effect %q lacks the %s of %s", where, effect, noun, h.Move.Capital)
		}
	}
}

// C's consent would have adopted the plan as well, but B's did.
func TestTheFirstTableHasTheMoveThatAdoptedThePlan(t *testing.T) {
	r, _ := stressed(t, `format: 2
capitals: [a, b, c]
procedure: {rule: majority, window: 3d}
plans: {truce: {terms: {buffer: 20 km}, lasts: 5d}}
script:
  - {at: day 1, propose: truce, by: a}
  - {at: day 2, consent: truce, by: b}
  - {at: day 3, consent: truce, by: c}
  - {at: day 5, extend: truce, for: 10d, by: [a, b]}
`, quickly)
	table, others, _ := strings.Cut(wording.Clean(shortText(r)), "To see this run")
	wantText(t, table, "B's consent day 2")
	wantText(t, table, "C's consent day 3, after adoption")
	wantText(t, others, "not extended")
}
