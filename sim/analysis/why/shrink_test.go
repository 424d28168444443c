package why_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
)

// weaknesses are faults that fail an expectation of a stream. In the steps, T1 to T3 stand for times 4s apart.
var weaknesses = []struct{ name, steps, expect string }{
	{"overlap", "{at: T1, crash: n3, for: 5s}; {at: T2, isolate: n3, for: 5s}; {at: T3, crash: n3, for: 5s}", "{plan: op, outcome: adopted, node: everyone}"},
	{"repair", "{at: T1, crash: n2}; {at: T1, crash: n5}; {at: T2, restart: n5}; {at: 50s, restart: n2}", "{plan: op, outcome: adopted}"},
	{"leader", "{at: T1, crash: n1}; {at: T1, isolate: n3, for: 20s}", "{logs: equal}"},
	{"failover", "{at: T1, crash: leader, for: 3s}", "{slowest: failover, under: 1ms}"},
	{"commit", "{at: T1, slow: everything, by: 150ms, for: 3s}", "{slowest: commit, under: 200ms}"},
}

// failingStream returns a stream with one of the weaknesses among other faults, which have random times.
func failingStream(seed uint64) string {
	random, weakness := rand.New(rand.NewPCG(seed, 0)), weaknesses[int(seed)%len(weaknesses)]
	text := fmt.Sprintf("format: 2\nscenario: stream\nseed: %d\ncapitals: [n1, n2, n3, n4, n5]\nprocedure: {rule: majority, window: 10s}\nscript:\n", seed) +
		"  - {at: 0s, propose: op, by: [n1, n2, n3], repeat: 12, every: 3s}\n" +
		"  - {at: 1s, propose: aid, by: n4}\n  - {at: 2s, amend: aid, set: {convoys: 3}, by: n4}\n"
	for i := range 3 {
		fault := []string{"crash: leader", "isolate: n3", "crash: n4", "partition: [[n2, n5], [n1, n3, n4]]", "cut: [n1, n4]"}[random.IntN(5)]
		text += fmt.Sprintf("  - {at: %ds..%ds, %s, for: 2s, repeat: 3, every: 12s}\n", 4*i, 4*i+1, fault)
	}
	at := func(later int) string { return fmt.Sprint(8+3*int(seed%4)+later, "s") }
	steps := strings.NewReplacer("T1", at(0), "T2", at(4), "T3", at(8), "; ", "\n  - ").Replace(weakness.steps)
	return text + "  - " + steps + "\nexpect:\n  - {recorded: propose}\n  - " + weakness.expect + "\n"
}

// symptoms returns all that is wrong with the second expectation of a run.
func symptoms(r *sim.Report) (all []string) {
	var walk func(string, *sim.FindingFacts)
	walk = func(path string, f *sim.FindingFacts) {
		for i, part := range f.Parts {
			walk(fmt.Sprint(path, part.Index, part.Node, "/"), &f.Parts[i].FindingFacts)
		}
		switch {
		case len(f.Parts) > 0:
		case f.Plan != nil:
			all = append(all, fmt.Sprint(path, f.Plan.ID, f.Plan.Outcome, f.Plan.Version))
		case f.Slowest != nil:
			all = append(all, fmt.Sprint(path, "slow", f.Slowest.IsPrompt()))
		default:
			all = append(all, path)
		}
	}
	if f := r.Findings[1]; !f.Held {
		walk("", f.Facts)
	}
	return all
}

func isBreaking(step model.Step) bool { return step.Fault != nil && !step.Fault.Kind.Repairs() }

func playText(t *testing.T, text string) *sim.Report {
	t.Helper()
	r, err := testPlayer{t: t}.play(t.Context(), parse(t, text), true)
	if err != nil {
		t.FailNow()
	}
	return r
}

func TestASmallCaseFailsLikeItsFileAndNeedsEachFault(t *testing.T) {
	streams := 4 * len(weaknesses)
	if testing.Short() {
		streams = len(weaknesses)
	}
	for seed := range uint64(streams) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			text := failingStream(seed)
			base := playText(t, text)
			small, err := why.Shrink(t.Context(), []byte(text), base, testPlayer{t: t}.play)
			if err != nil || small == nil || !small.Minimal {
				t.Fatalf("got %+v and the error %v for:\n%s", small, err, text)
			}
			want, r := symptoms(base)[0], playText(t, small.File)
			if !slices.Contains(symptoms(r), want) {
				t.Fatalf("got %q, want %q in:\n%s", symptoms(r), want, small.File)
			}
			faults := 0
			for i, step := range r.Scenario.Script {
				if !isBreaking(step) {
					continue
				}
				faults++
				without, err := edit.Locate("", []byte(small.File)).Edited(edit.Edit{Path: []string{"script", strconv.Itoa(i)}})
				if err != nil || slices.Contains(symptoms(playText(t, without)), want) {
					t.Errorf("%s is not needed (error: %v) in:\n%s", step.Text, err, small.File)
				}
			}
			if faults != len(small.Faults) {
				t.Errorf("the file has %d faults, but the case lists %+v", faults, small.Faults)
			}
		})
	}
}

func TestRaftHasTheLastWordOnWhichFaultsAreNeeded(t *testing.T) {
	const text = `format: 2
capitals: {a: {policy: consent}, b: {policy: consent}, c: {policy: consent}}
procedure: {rule: {yes: 1}, window: 2d}
script:
  - {at: 1d, crash: b, for: 9d}
  - {at: 2d, crash: c, for: 9d}
  - {at: 3d, propose: truce, by: a, retry: false}
expect: [{plan: truce, outcome: adopted}]
`
	base := playText(t, text)
	crashOfB := base.Scenario.Script[0]
	// The model needs both crashes. This Raft always loses b, so it needs only the second.
	small, err := why.Shrink(t.Context(), []byte(text), base, func(ctx context.Context, s *model.Scenario, _ bool) (*sim.Report, error) {
		weaker := *s
		crashesB := func(x model.Step) bool { return isBreaking(x) && *x.At == *crashOfB.At }
		if !slices.ContainsFunc(s.Script, crashesB) {
			weaker.Script = append([]model.Step{crashOfB}, s.Script...)
		}
		return testPlayer{t: t}.play(ctx, &weaker, true)
	})
	if err != nil || small == nil || len(small.Faults) != 1 || !strings.Contains(small.File, "crash: c") {
		t.Errorf("got %+v and the error %v, want only the crash of c", small, err)
	}
}

func TestAFailureThatNeedsNoFaultHasNoSmallCase(t *testing.T) {
	text := strings.Replace(failingStream(0), "{recorded: propose}", "{plan: aid, outcome: adopted}", 1)
	if small, err := why.Shrink(t.Context(), []byte(text), playText(t, text), testPlayer{t: t}.play); small != nil || err != nil {
		t.Errorf("got %+v and the error %v, want neither", small, err)
	}
}

func TestAnInterruptedShrinkHasTheFewestFaultsSoFar(t *testing.T) {
	text := failingStream(3)
	base := playText(t, text)
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	small, err := why.Shrink(ctx, []byte(text), base, func(_ context.Context, s *model.Scenario, _ bool) (*sim.Report, error) {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		r, err := testPlayer{t: t}.play(ctx, s, true)
		if err == nil && slices.Contains(symptoms(r), symptoms(base)[0]) {
			interrupt()
		}
		return r, err
	})
	if !errors.Is(err, context.Canceled) || small == nil || small.Minimal || len(small.Faults) >= small.Of {
		t.Errorf("got %+v and the error %v, want a smaller case that is not called minimal", small, err)
	}
}

// Without the pause, A's node stays leader, so the same expectation fails for another reason than the stale read.
func TestASmallCaseKeepsTheReadThatWentWrong(t *testing.T) {
	const text = `format: 2
scenario: reads
capitals: [a, b, c]
script:
  - {at: day 2, pause: a}
  - {at: day 3, say: Hello, by: b}
  - {at: day 4, resume: a, settle: false}
  - {at: day 4, read: a, local: true, settle: false}
  - {at: day 6, slow: [b, c], by: 5ms..10ms}
expect:
  - {node: a, role: follower, reads: fresh}
`
	small, err := why.Shrink(t.Context(), []byte(text), playText(t, text), testPlayer{t: t}.play)
	if err != nil || small == nil {
		t.Fatalf("got %v, %v", small, err)
	}
	if !strings.Contains(small.File, "pause: a") || !strings.Contains(small.File, "read: a") || strings.Contains(small.File, "slow:") {
		t.Errorf("got\n%s", small.File)
	}
}
