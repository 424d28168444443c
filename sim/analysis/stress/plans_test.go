//go:build !short

package stress_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// agenda describes talks about separate plans, whose votes can overlap.
type agenda struct {
	seed                    uint64
	capitals, plans, faults int            // the faults hit the leader
	tick                    terms.Duration // all times are multiples of it; short ticks leave few lengths to try
	expires                 bool           // the agreements end, and the horizon is fixed
}

func (a agenda) file() string {
	draw := rand.New(rand.NewPCG(a.seed, 7))
	oneOf := func(all ...string) string { return all[draw.IntN(len(all))] }
	ids := []string{"ash", "birch", "cedar", "dale", "elm"}[:a.capitals]
	vetoer, troubled := ids[len(ids)-1], draw.Perm(a.plans)[:a.faults]
	var b strings.Builder
	write := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	ticks := func(n int) string { return fmt.Sprint(n*int(a.tick/terms.Minute), "min") }
	write("format: 2\ncapitals: [%s]", strings.Join(ids, ", "))
	write("procedure: {rule: majority, veto: [%s], window: %s}", vetoer, ticks(6))
	if a.expires {
		write("horizon: %s", ticks(8*a.plans))
	}
	write("plans:")
	for i := range a.plans {
		lasts := ""
		if a.expires {
			lasts = ", lasts: " + ticks(2+draw.IntN(20))
		}
		write("  p%d: {terms: {text-%d: draft}%s}", i, i, lasts)
	}
	write("script:")
	for i, at := 0, 0; i < a.plans; i, at = i+1, at+4+draw.IntN(5) {
		proposer := draw.IntN(len(ids) - 1)
		others := strings.Join(slices.Delete(slices.Clone(ids[:len(ids)-1]), proposer, proposer+1), ", ")
		write("  - {at: %s, propose: p%d, by: %s}", ticks(at), i, ids[proposer])
		if slices.Contains(troubled, i) {
			write("  - {at: %s, %s: leader, for: %s}", ticks(at+1), oneOf("crash", "crash", "isolate"), ticks(1+draw.IntN(4)))
		}
		write("  - {at: %s, %s: p%d, by: [%s]}", ticks(at+2), oneOf("consent", "consent", "consent", "object"), i, others)
		write("  - {at: %s, %s: p%d, by: %s}", ticks(at+3), oneOf("consent", "consent", "veto"), i, vetoer)
	}
	return b.String()
}

func agendas() []agenda {
	all := []agenda{
		{seed: 1, capitals: 3, plans: 3, tick: terms.Hour, expires: true},
		{seed: 2, capitals: 3, plans: 2, faults: 1, tick: terms.Minute, expires: true},
	}
	if testing.Short() {
		return all
	}
	for seed := range depth.Cases(28) {
		plans := 2 + seed%7
		all = append(all, agenda{
			seed: uint64(seed), capitals: 3 + seed%3, plans: plans, tick: []terms.Duration{terms.Minute, 12 * terms.Hour}[seed/6%2],
			faults: min(plans, []int{0, 1, 0, 2, 0, 3}[seed%6]), expires: seed%4 == 2,
		})
	}
	return all
}

// hasMajority matches the file of an agenda in which a majority consents to some plan.
var hasMajority = regexp.MustCompile(`consent: p\d+, by: \[`)

func TestTheSavingsChangeNoFindingAmongSeveralPlans(t *testing.T) {
	t.Parallel()
	for i, a := range agendas() {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			t.Parallel()
			var saving, plain atomic.Int64
			file := []byte(a.file())
			got := must(stress.Test(t.Context(), edit.WithEarlierFormat(file), stress.Options{Seed: 1, Play: countingRaft(&saving), NoFiles: true}))
			reference := stress.WithoutSavings(stress.Options{Seed: 1, Play: countingRaft(&plain)})
			want := must(stress.Test(t.Context(), edit.WithEarlierFormat(file), reference))
			if got, want := findingsAsJSON(got), findingsAsJSON(want); got != want {
				t.Fatalf("with the savings:\n%s\nwithout them:\n%s\nin\n%s", got, want, file)
			}
			if len(want.Findings) == 0 {
				if !hasMajority.Match(file) {
					return // no fault can make these plans pass
				}
				t.Fatalf("there is nothing to find in\n%s", file)
			}
			if first := got.Findings[0]; first.Text != "" || want.Findings[0].Text == "" {
				t.Errorf("%s must have a text unless NoFiles is set", first.Name)
			}
			if a.faults > 0 && saving.Load() >= plain.Load() {
				t.Errorf("the savings leave %d of %d runs on Raft", saving.Load(), plain.Load())
			}
		})
	}
}

// findingsAsJSON returns a line for each finding.
func findingsAsJSON(r *stress.Result) string {
	var lines []string
	for _, f := range r.Findings {
		lines = append(lines, string(must(json.Marshal(f))))
	}
	return strings.Join(lines, "\n")
}
