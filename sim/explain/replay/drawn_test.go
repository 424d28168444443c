package replay_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/replay"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// drawnStory returns talks with a lost disk, or with links that lose messages at a rate, and with one more fault.
func drawnStory(kind string, seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 1))
	n := 3 + r.IntN(3)
	text := fmt.Sprintf("format: 2\nseed: %d\nhorizon: 12d\ncapitals:\n  c0: {}\n", seed)
	for i := 1; i < n; i++ {
		text += fmt.Sprintf("  c%d: {policy: {replies_in: 1d..4d}}\n", i)
	}
	text += "procedure: {rule: unanimous, window: 5d}\nplans: {truce: {terms: {buffer: 20 km}}}\n"
	text += "script:\n  - {at: 1h, propose: truce, by: c0}\n"
	if kind == "wipe" {
		text += fmt.Sprintf("  - {at: %dh, wipe: c%d, for: %dh}\n", r.IntN(60), r.IntN(n), 1+r.IntN(40))
	} else {
		text += "  - {at: 0h, drop: everyone, rate: " + kind + "}\n"
	}
	a := r.IntN(n)
	one, two := fmt.Sprintf("c%d", a), fmt.Sprintf("[c%d, c%d]", a, (a+1)%n)
	faults := []string{"crash: " + one, "isolate: " + one, "crash: " + two, "isolate: " + two, "crash: everyone"}
	return text + fmt.Sprintf("  - {at: %dh, %s, for: %dh}\n", r.IntN(70), faults[r.IntN(len(faults))], 1+r.IntN(90))
}

// politicsOf returns the outcome and the moves of a run. It sorts them, since loss can reorder the moves of one instant.
func politicsOf(r *sim.Report) []string {
	all := []string{fmt.Sprint(account.OutcomeOf(&r.Plans[0]), " no quorum: ", r.NoQuorum)}
	for _, e := range r.Record {
		if e.Move.Plan != "" {
			all = append(all, fmt.Sprint(e.Move.Time, " ", e.Move.Capital, " ", e.Move.Verb, " ", e.Result.Code))
		}
	}
	slices.Sort(all)
	return all
}

func TestTheModelPlaysLostDisksAndLossyLinksLikeRaft(t *testing.T) {
	for _, kind := range []string{"wipe", "10%", "30%"} {
		t.Run(kind, func(t *testing.T) {
			compared := 0
			for _, seed := range depth.Seeds(uint64(40)) {
				text := drawnStory(kind, seed+1)
				s := parse(text)
				p := must(replay.New(t.Context(), s, &sim.Report{Seed: s.Seed, On: string(sim.Direct)}, replay.Options{}))
				modelled, err := p.Model(t.Context(), s)
				if errors.Is(err, sim.ErrNeedsRaft) {
					continue
				}
				compared++
				got, want := politicsOf(must(modelled, err)), politicsOf(must(replay.Raft(nil).Play(t.Context(), s)))
				if !slices.Equal(got, want) {
					t.Errorf("the model has\n%q\nbut Raft has\n%q\n%s", got, want, text)
				}
			}
			if compared < max(1, depth.Floor(15)) {
				t.Errorf("the model played only %d stories", compared)
			}
		})
	}
}

func TestTheModelLeavesOutOnlyLossThatCannotHinderAMove(t *testing.T) {
	const five = "format: 2\ncapitals: [a, b, c, d, e]\nprocedure: {rule: unanimous}\nplans: {deal: {}}\n"
	const loss = "script: [{at: 0h, drop: everyone, rate: %s}, {at: 1h, %s}]\n"
	for _, c := range []struct {
		rate, step string
		want       bool
	}{
		{"30%", "crash: a", true},
		{"31%", "crash: a", false},
		{"30%", "crash: [a, b]", false},
		{"10%", "crash: [a, b]", true},
		{"30%", "crash: everyone, for: 1d", true},
		{"10%", "crash: leader", false},
		{"10%", "slow: [a, b], by: 1ms", false},
		{"10%", "propose: deal, by: a, retry: false", false},
	} {
		s := parse(five + fmt.Sprintf(loss, c.rate, c.step))
		p := must(replay.New(t.Context(), s, &sim.Report{On: string(sim.Direct)}, replay.Options{}))
		if _, err := p.Model(t.Context(), s); (err == nil) != c.want {
			t.Errorf("%s loss and %s: got the error %v, want the model to play it: %t", c.rate, c.step, err, c.want)
		}
	}
}
