package replay_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/replay"
)

const (
	head = `scenario: x
capitals: [a, b, c]
procedures: {p: {stages: [{members: [a, b], rule: unanimous, window: 5d}]}}
plans: {deal: {}}
`
	adoption = "{at: 0h, propose: deal, by: a}, {at: 1d, consent: deal, by: [a, b]}"
)

func scripted(steps string) *model.Scenario { return parse(head + "script: [" + steps + "]\n") }

func TestPlace(t *testing.T) {
	added := &scripted("{at: 2d, crash: a}").Script[0]
	for steps, want := range map[string]int{
		"":                                       0,
		"{at: 3d, crash: b}":                     0,
		"{at: 2d, crash: b}, {at: 3d, crash: c}": 1,
		"{at: 3d..4d, crash: b}, {at: 5d, crash: c}":                   1,
		"{at: 1d, crash: b}, {when: {plan: deal, is: open}, crash: c}": 1,
		"{at: 3d, crash: b}, {at: 2d, propose: deal, by: a}":           1,
	} {
		if got := replay.Place(scripted(steps).Script, added); got != want {
			t.Errorf("%s: got %d, want %d", steps, got, want)
		}
	}
}

func TestWithoutKeepsTheKeysOfDraws(t *testing.T) {
	isFault := func(x model.Step) bool { return x.Fault != nil }
	script := scripted("{at: 1d, crash: a}, {at: 1d..9d, propose: deal, by: b}").Script
	if got := replay.Without(script, isFault); len(got) != 1 || got[0].KeyAt(0) != script[1].KeyAt(1) {
		t.Errorf("got %+v, want the proposal with its key", got)
	}
	if got := replay.Without(nil, isFault); len(got) != 0 {
		t.Errorf("an empty script became %+v", got)
	}
}

func TestHasFaults(t *testing.T) {
	for steps, want := range map[string]bool{adoption: false, "{at: 1d, crash: a}": true} {
		if got := scripted(steps).HasFaults(); got != want {
			t.Errorf("%s: got %t", steps, got)
		}
	}
}

func TestOnlyMildDelaysAreIgnored(t *testing.T) {
	const half = (model.RaftPatience - 20*time.Millisecond) / 2
	for rest, want := range map[string]bool{
		fmt.Sprintf("script: [{at: 1d, slow: [a, b], by: %s}]", half):                  true,
		fmt.Sprintf("script: [{at: 1d, slow: [a, b], by: %s}]", half+time.Millisecond): false,
		fmt.Sprintf("script: [{at: 1d, slow: {from: a, to: b}, by: %s}]", 2*half):      true,
		"script: [{at: 1d, slow: [a, b], by: 1ms}, {at: 2d, cut: [a, c]}]":             false,
		"script: [{at: 1d, slow: [a, b], by: 1ms}, {at: 2d, crash: leader}]":           false,
		"script: [{at: 1d, slow: [a, b], by: 1ms}]\nmachines: {settle_within: 5s}":     false,
		"script: [{at: 1d, crash: a}]":                                                 false,
	} {
		p := must(replay.New(t.Context(), parse(head+rest), &sim.Report{On: string(sim.Direct)}, replay.Options{}))
		if got := p.IgnoresDelays(); got != want {
			t.Errorf("%s: got %t", rest, got)
		}
	}
}

func TestRaftPlaysIfTheModelEndsAPlanDifferently(t *testing.T) {
	s, errRaft := scripted(adoption+", {at: 2d, crash: c}"), errors.New("played on Raft")
	o := replay.Options{Raft: func(_ context.Context, s *model.Scenario) (*sim.Report, error) {
		if s.Seed != 7 {
			t.Errorf("Raft got the seed %d, want that of the run", s.Seed)
		}
		return nil, errRaft
	}}
	for name, c := range map[string]struct {
		differ func(*terms.PlanView)
		want   error
	}{
		"title":   {func(v *terms.PlanView) { v.Title = "other" }, nil},
		"id":      {func(v *terms.PlanView) { v.ID = "other" }, errRaft},
		"version": {func(v *terms.PlanView) { v.Version++ }, errRaft},
		"stage":   {func(v *terms.PlanView) { v.Stage = "other" }, errRaft},
		"outcome": {func(v *terms.PlanView) { v.Outcome, v.Agreement = "open", nil }, errRaft},
		"status":  {func(v *terms.PlanView) { v.Agreement.Status = "other" }, errRaft},
		"until":   {func(v *terms.PlanView) { v.Agreement.Until++ }, errRaft},
		"bound":   {func(v *terms.PlanView) { v.Agreement.Bound = []string{"c"} }, errRaft},
	} {
		base := must(sim.Compile(s)).Play(7)
		base.On = string(sim.Virtual)
		c.differ(&base.Plans[0])
		r, err := must(replay.New(t.Context(), s, base, o)).Play(t.Context(), s)
		if !errors.Is(err, c.want) || err == nil && r.Plans[0].Outcome != "adopted" {
			t.Errorf("another %s: got %v, want %v", name, err, c.want)
		}
	}
}

func TestFaultless(t *testing.T) {
	s := scripted(adoption + ", {at: 1h, crash: b}")
	base := must(onRaft(t.Context(), s))
	with, without := base.Plans[0].Outcome, must(replay.Faultless(t.Context(), s, base)).Plans[0].Outcome
	if with != "lapsed" || without != "adopted" {
		t.Errorf("the plan is %s with the crash and %s without it, want lapsed and adopted", with, without)
	}
}

func TestNothingIsPlayedAfterACancel(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	s, base := scripted(adoption), &sim.Report{}
	p := must(replay.New(ctx, s, base, replay.Options{}))
	cancel()
	errs := map[string]error{}
	_, errs["New"] = replay.New(ctx, s, base, replay.Options{})
	_, errs["Play"] = p.Play(ctx, s)
	_, errs["Faultless"] = replay.Faultless(ctx, s, base)
	for name, err := range errs {
		if !errors.Is(err, context.Canceled) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
