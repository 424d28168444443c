package account_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const bothMust = "{members: [north, south], rule: unanimous, window: 3d}"

func TestTheCauseIsWhatAReplayShows(t *testing.T) {
	const consents = "at: 5h, consent: truce, by: [north, south]"
	for want, script := range map[string][]string{
		"[isolate:south@1h-]  south consent": {"at: 1h, isolate: south", consents,
			"at: 6h, pledge: troops, by: south", "at: 1d, crash: south, for: 1h"},
		"[isolate:south@1h- crash:south@2h-] each-enough south consent": {"at: 1h, isolate: south", "at: 2h, crash: south", consents},
		// With Lake down, South's crash also costs North the quorum.
		"[crash:south@2h-]  north consent south consent": {"at: 1h, crash: lake, for: 4d", "at: 2h, crash: south", consents},
	} {
		r := play(t, "{}", bothMust, "", script...)
		p := account.Of(r)[0]
		got := fmt.Sprint(describer{r.Scenario}.failures(p.Culprits), " ", p.Share)
		for _, h := range p.Deciding {
			got += fmt.Sprint(" ", h.Move.Capital, " ", h.Move.Verb)
		}
		if got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestAConsentThatOnlyBindsItsPartyDoesNotExplainAnOutcome(t *testing.T) {
	const file = `scenario: s
capitals: [lake, north, south, isle, coast]
terms: {troops: {choice: [many, none]}}
procedures:
  talks:
    stages: [{members: [lake, north, south, isle, coast], rule: {yes: 3, no_objection_from: [south]}, decides: when-won, window: 3d}]
plans: {truce: {terms: {troops: many}}}
script:
  - {at: 0h, propose: truce, by: lake}
  - {at: 1h, %s: truce, by: south}
  - {at: 2h, partition: [[south, isle], [lake, north, coast]]}
  - {at: 3h, consent: truce, by: [isle, north, coast]}
`
	for want, text := range map[string]string{
		"outcome south lift": fmt.Sprintf(file, "veto") + "  - {at: 4h, lift: truce, by: south}\n",
		"bound isle consent": fmt.Sprintf(file, "abstain") + "  - {at: 2h30m, abstain: truce, by: south}\n",
	} {
		p := account.Of(playText(t, text))[0]
		got := string(p.Change)
		for _, h := range p.Deciding {
			got += fmt.Sprint(" ", h.Move.Capital, " ", h.Move.Verb)
		}
		if got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

// The account replays without Raft where it can. This test takes the steps out of the file, and plays that on Raft.
func TestAFaultIsNamedOnlyIfItsRemovalChangesTheFate(t *testing.T) {
	scripts, decided := depth.Cases(300), 0
	if testing.Short() {
		scripts = 25
	}
	for seed := range scripts {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		pick := func(all ...string) string { return all[random.IntN(len(all))] }
		var script []string
		faults := 2 + random.IntN(2)
		for range faults {
			fault := pick("crash", "isolate") + ": " + pick("lake", "north", "south")
			script = append(script, fmt.Sprintf("at: %dh, %s, for: %dh", 1+random.IntN(60), fault, 1+random.IntN(90)))
		}
		script = append(script, "at: 30h, consent: truce, by: north", "at: 50h, "+pick("consent", "veto")+": truce, by: south")
		stage := pick(bothMust, silentVote)
		r := play(t, "{}", stage, "", script...)
		p := account.Of(r)[0]
		if p.Cause != account.Fault {
			continue
		}
		decided++
		matters := func(steps ...int) bool {
			var rest []string
			for i, step := range script {
				if !slices.Contains(steps, i) {
					rest = append(rest, step)
				}
			}
			return account.Compare(p.View, &play(t, "{}", stage, "", rest...).Plans[0]) != account.Unchanged
		}
		var named []int
		isGroup := p.Share == account.EachEnough || p.Share == account.NoneNeeded
		for i := range faults {
			isNamed := slices.ContainsFunc(p.Culprits, func(f *account.Failure) bool { return f.Pos == r.Scenario.Script[i+1].Pos })
			if isNamed {
				named = append(named, i)
			}
			if matters(i) != (isNamed && !isGroup) {
				t.Errorf("seed %d: fault %d of %q: named %v, share %q", seed, i, script, isNamed, p.Share)
			}
			others := slices.Delete([]int{0, 1, 2}[:faults], i, i+1)
			if isNamed && p.Share == account.EachEnough && matters(others...) {
				t.Errorf("seed %d: fault %d of %q is not enough", seed, i, script)
			}
		}
		if named == nil || isGroup && !matters(named...) {
			t.Errorf("seed %d: the faults %v of %q do not matter together", seed, named, script)
		}
	}
	if decided < scripts/10 {
		t.Errorf("faults decided only %d of %d runs", decided, scripts)
	}
}

func TestUpToEightFaultsAreSingledOut(t *testing.T) {
	for n, want := range map[int]int{8: 7, 9: 0} {
		script := []string{"at: 1h, crash: north, for: 1h", "at: 1d, consent: truce, by: [north, south]"}
		for i := range n - 1 {
			script = append(script, fmt.Sprintf("at: %dh, isolate: south, for: 5d", 3+i))
		}
		p := account.Of(play(t, "{}", bothMust, "", script...))[0]
		if p.Cause != account.Fault || len(p.Culprits) != want || (p.Share == account.EachEnough) != (want > 0) {
			t.Errorf("%d faults: the cause is %s, with %d faults and the share %q; want %d", n, p.Cause, len(p.Culprits), p.Share, want)
		}
	}
}

func TestReplaysEndWithTheirContextAndReturnTheirErrors(t *testing.T) {
	r := play(t, "{}", bothMust, "", "at: 1h, drop: [lake, north], rate: 10%, for: 1h", "at: 3h, isolate: south",
		"at: 5h, consent: truce, by: [north, south]")
	ctx, cancel := context.WithCancel(t.Context())
	interrupted := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		cancel()
		return sim.PlayVariant(ctx, s, sim.Options{})
	}
	if err := account.Prepare(ctx, r, interrupted); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want the error of the context", err)
	}
	if p := account.Of(r)[0]; len(p.Culprits) != 1 {
		t.Errorf("a later account names %d faults, want 1", len(p.Culprits))
	}
	r, broken := new(*r), errors.New("the worker has died")
	fails := func(context.Context, *model.Scenario) (*sim.Report, error) { return nil, broken }
	if err := account.Prepare(t.Context(), r, fails); !errors.Is(err, broken) {
		t.Errorf("got %v, want the error of the replay", err)
	}
	if p := account.Of(r)[0]; p.Cause != account.Fault || p.Culprits != nil {
		t.Errorf("after a failed replay, the cause is %s with %d faults", p.Cause, len(p.Culprits))
	}
}

func TestAFaultAfterARaceIsNotBlamedForItsWinner(t *testing.T) {
	const file = `format: 2
seed: %d
capitals: [a, b, c]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: a}
  - {at: day 2, amend: truce, version: 1, set: {buffer: 10 km}, by: b, settle: false}
  - {at: day 2, amend: truce, version: 1, set: {buffer: 30 km}, by: c}
  - {at: day 3, consent: truce, by: everyone}
  - {at: day 20, crash: b, for: 1min}
`
	for seed := 1; seed <= 8; seed++ { // either amendment wins with some of these
		if p := account.Of(playText(t, fmt.Sprintf(file, seed)))[0]; p.Cause != account.Parties {
			t.Errorf("seed %d: the cause is %s, want the parties", seed, p.Cause)
		}
	}
}

// The truce begins on its date in any case. The crash hits only the other vote, and so moves the end of the run.
func TestAFaultIsNotBlamedForTheLengthOfTheRun(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 10d}
plans: {truce: {starts: day 33}, peace: {}}
script:
  - {at: day 1, propose: truce, by: [north, south, isle]}
  - {at: day 25, crash: south}
`
	for name, steps := range map[string]string{
		"a longer run": "  - {at: day 28, propose: peace, by: isle}\n  - {at: day 29, consent: peace, by: [north, south]}\n",
		"a shorter run": "  - {at: day 28, propose: peace, by: south}\n  - {at: day 29, consent: peace, by: north}\n" +
			"  - {when: {plan: peace, is: open}, after: 8d, consent: peace, by: isle}\n",
	} {
		plans := account.Of(playText(t, file+steps))
		if truce := plans[0]; truce.Cause != account.Parties || truce.Faultless == nil {
			t.Errorf("%s: the cause for the truce is %s, and the run without faults is %v", name, truce.Cause, truce.Faultless)
		}
		if peace := plans[1]; peace.Cause == account.Parties {
			t.Errorf("%s: the crash is not blamed for the other plan", name)
		}
	}
}
