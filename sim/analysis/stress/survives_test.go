package stress_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// troubled adds to a small scenario a fault that ends at one of the grid's hours, or just after it. Half of
// these faults hold back all messages of a capital.
func troubled(seed int) string {
	r := rand.New(rand.NewPCG(uint64(seed), 11))
	whom := []string{"b", "c"}[r.IntN(2)]
	from, until := r.IntN(12), []int{21, 27, 34, 42, 51}[r.IntN(5)]
	steps := []string{
		"{at: %[2]dh, hold: %[1]s}\n  - {at: %[3]dh, release: %[1]s}",
		"{at: %[2]dh, hold: %[1]s, for: %[3]dh}",
		"{at: %[2]dh, crash: %[1]s}\n  - {at: %[3]dh, restart: %[1]s}",
		"{at: %[2]dh, slow: %[1]s, by: 230ms, for: %[3]dh}",
	}
	return smallScenario(seed) + "  - " + fmt.Sprintf(steps[seed/7%len(steps)], whom, from, until) + "\n"
}

// TestAPassCanBeTrusted checks the invariant: if a file survives the faults of some length, no crash and
// no isolation of at most that length changes the file as it is written, whatever the warnings say.
func TestAPassCanBeTrusted(t *testing.T) {
	n, passes, failures := depth.Cases(100), 0, 0
	if testing.Short() {
		n = 6
	}
	for seed := 1; seed <= n; seed++ {
		text := smallScenario(seed)
		if seed%7 == 0 {
			text = troubled(seed)
		}
		if (seed+seed/8)%2 == 0 { // half of each sort of small scenario
			text += waiting
		}
		hours := terms.Duration([]int{2, 6, 12, 24, 48}[seed%5])
		if surviving(t, text, hours*terms.Hour).Failure() != "" {
			failures++
			continue
		}
		passes++
		for change, length := range grid(t, text, hours, hours/2, 1) {
			t.Errorf("seed %d: the file survives %d hours, but the grid finds %v after %s:\n%s", seed, hours, change, length, text)
		}
	}
	if t.Logf("%d passes, %d failures", passes, failures); min(passes, failures) < depth.Floor(33) || passes == 0 {
		t.Errorf("%d passes and %d failures do not test both", passes, failures)
	}
}

func TestALostAnswerIsAFailure(t *testing.T) {
	file := strings.Replace(talks, "at: 1d,", "at: 1h,", 1)
	r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(file)), stress.Options{Seed: 1, Play: onRaft, Survives: 6 * terms.Hour, NoLonger: true}))
	wantText(t, r.Failure(), "London down for 1 hour and 1 minute from day 1, 00:00: “Truce” lapses, because Kyiv's consent (line 7) is lost.")
	all := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(file)), stress.Options{Seed: 1, Play: quickly, Survives: 6 * terms.Hour}))
	wantText(t, all.Failure(), "London down for more than 1 hour")
	if r := surviving(t, file, terms.Hour); r.Failure() != "" || len(r.Warnings()) > 0 {
		t.Errorf("an hour does no harm, but got %q and the warnings %q", r.Failure(), r.Warnings())
	}
}

func TestALostStepNamesAllItsCapitals(t *testing.T) {
	file := strings.Replace(talks, "1d, consent: truce, by: kyiv", "1h, consent: truce, by: [kyiv, moscow]", 1)
	r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(file)), stress.Options{Seed: 1, Play: onRaft, Survives: 6 * terms.Hour, NoLonger: true}))
	wantText(t, r.Failure(), "because the consent of Kyiv and Moscow (line 7) is lost.")
}

func TestHarmToAnotherFileIsNoFailure(t *testing.T) {
	// As written, Kyiv's consent comes before the proposal, so the plan lapses with or without a further fault.
	r := surviving(t, `scenario: early
capitals: [london, kyiv, moscow]
`+procedure+`plans: {truce: {}}
script:
  - {at: 0h, crash: london, for: 10h}
  - {at: 0h, propose: truce, by: london}
  - {at: 1h, consent: truce, by: kyiv}
  - {at: 2d9h, consent: truce, by: moscow}
`, 2*terms.Hour)
	if r.Shortest() != nil || r.Failure() != "" {
		t.Errorf("got the failure %q, want none, and no finding:\n%s", r.Failure(), shortText(r))
	}
}

func TestOnlyTheLastHarmfulLengthIsAnUpperBound(t *testing.T) {
	// South answers two days after it hears of the plan, unless it is down at that moment.
	r := surviving(t, `scenario: gaps
answers_wait: true
capitals: {oslo: , bern: , rome: , south: {policy: {replies_in: 2d}}}
procedures: {talks: {stages: [{members: south, rule: unanimous, window: 3d}]}}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: oslo}
  - {at: 2d3h, crash: south, for: 1h}
  - {at: 2d10h, crash: south, for: 4d}
`, 12*terms.Hour)
	for _, f := range r.Findings {
		if f.Kind != stress.Crash || f.Capital != "oslo" {
			continue
		}
		if f.For != 3*terms.Hour || f.UpTo >= 4*terms.Hour || f.AlsoFor != 12*terms.Hour {
			t.Errorf("got %s up to %s, and also %s; want 3h up to less than 4h, and also 12h", f.For, f.UpTo, f.AlsoFor)
		}
		wantText(t, r.Sentence(f), "Oslo down for 3 hours (or some longer durations) from")
	}
	wantText(t, shortText(r), "  3h  ")
}

func TestAPolicyThatMissesTheEndOfAVoteSignsLate(t *testing.T) {
	r := surviving(t, `scenario: late
answers_wait: true
capitals: {oslo: , bern: , south: {policy: {replies_in: 5h}}}
procedures: {talks: {stages: [{rule: {yes: 2}, window: 3d}]}}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: oslo}
  - {at: 3h, consent: truce, by: bern}
`, 6*terms.Hour)
	i := slices.IndexFunc(r.Findings, func(f *stress.Finding) bool { return f.Kind == stress.Isolate && f.Capital == "south" })
	if i < 0 {
		t.Fatalf("the isolation of South is no finding:\n%s", shortText(r))
	}
	wantText(t, r.Sentence(r.Findings[i]), "is also binding on South")
	checkFinding(t, r.Findings[i], quickly)
}

func TestSurvivesCountsSeconds(t *testing.T) {
	const file = `format: 2
capitals: [arna, belo, cusk]
procedure: {rule: unanimous, window: 80s}
plans: {truce: {terms: {line: river}}}
script:
  - {at: 5s, propose: truce, by: arna}
  - {at: 21s, consent: truce, by: [belo, cusk]}
`
	for seconds, fails := range map[terms.Duration]bool{50: false, 65: true} {
		for _, noLonger := range []bool{true, false} {
			o := stress.Options{Seed: 1, Play: quickly, Survives: seconds, NoLonger: noLonger}
			got := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(file)), o)).Failure()
			if fails {
				wantText(t, got, " seconds or more from day 1, 00:00:21")
			} else if got != "" {
				t.Errorf("%s does no harm, but got %q", o.Survives, got)
			}
		}
	}
}
