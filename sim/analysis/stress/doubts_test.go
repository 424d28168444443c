package stress_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// causesWith returns what the report of a run with one more fault says of each plan.
func causesWith(t *testing.T, s model.Scenario, f faultfile.Fault) (all []account.Cause) {
	s.Script = faultfile.Script(s.Script, f)
	for _, p := range account.WithoutReplays(must(quickly(t.Context(), &s))) {
		all = append(all, p.Cause)
	}
	return all
}

func TestNoFaultIsHarmlessThatARunDoubts(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it plays many runs")
	}
	doubted := 0
	for seed, left := uint64(0), depth.Cases(10); left > 0 || doubted == 0; seed++ {
		file := grown.SeveralWithoutFaults(seed)
		if seed%2 == 0 { // the crash of a capital that never moves tends to leave every outcome as it is
			file = strings.Replace(file, "hill, lake]", "hill, lake, mute]", 1)
		}
		s := must(scenarios.Parse("talks.yaml", []byte(file)))
		if len(s.Plans) > 3 || !strings.Contains(file, "amend:") {
			continue
		}
		left--
		r := must(stress.Test(t.Context(), []byte(file), stress.Options{Seed: s.Seed, Play: quickly, NoFiles: true}))
		short := must(stress.Test(t.Context(), []byte(file), stress.Options{Seed: s.Seed, Play: quickly, Survives: terms.Minute, NoLonger: true}))
		for _, p := range s.Parties {
			crash := faultfile.Fault{Kind: model.FaultCrash, Capitals: []string{p.Capital}, Stays: true}
			if !slices.Contains(causesWith(t, *s, crash), account.MaybeFault) {
				continue
			}
			doubted++
			if slices.Contains(r.CanBeDown, p.Capital) {
				t.Errorf("seed %d: %s can be down, but the run cannot tell", seed, p.Capital)
			}
		}
		for _, e := range must(quickly(t.Context(), s)).Record {
			for _, p := range s.Parties {
				at := max(0, e.Move.Time.Sub(s.Start)-30)
				crash := faultfile.Fault{Kind: model.FaultCrash, Capitals: []string{p.Capital}, At: at, For: terms.Minute}
				survives := short.Failure() == "" && short.Uncertainty() == ""
				if survives && slices.Contains(causesWith(t, *s, crash), account.MaybeFault) {
					t.Errorf("seed %d: the file survives a minute, but the run with %s cannot tell", seed, crash.In(s))
				}
			}
		}
	}
}

func TestAnUnscriptedVoteIsUnknownUntilTheFileHasIt(t *testing.T) {
	const file = `format: 2
capitals: {a: {}, b: {}, c: {}}
procedure: {rule: unanimous, window: 3d, silence: consent}
script:
  - {at: day 1, propose: truce, by: [a, b]}
`
	test := func(file string) *stress.Result {
		return must(stress.Test(t.Context(), []byte(file), stress.Options{Seed: 1, Play: onRaft, Survives: terms.Minute}))
	}
	r := test(file)
	if slices.Contains(r.CanBeDown, "c") || r.Failure() != "" {
		t.Errorf("%q can be down, and the failure is %q", r.CanBeDown, r.Failure())
	}
	wantText(t, r.Uncertainty(), "crash: c", "how C would have voted", "policy: {otherwise: silence}")
	for _, cured := range []string{
		strings.Replace(file, "c: {}", "c: {policy: {otherwise: silence}}", 1),
		file + "  - {at: day 2, consent: truce, by: c}\n",
	} {
		if why := test(cured).Uncertainty(); why != "" {
			t.Errorf("%s\n%s", why, cured)
		}
	}
}
