package stress_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/analysis/stress"
)

// renewing is a truce that renews itself until somebody objects.
const renewing = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 9d}
plans: {truce: {title: Truce, lasts: 10d, extended_by: {members: [north, south], rule: consensus, silence: consent}}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: [south, isle]}
`

// In lostObjection, a late request leaves the truce in force only until the run ends. A late objection does so for good.
const lostObjection = renewing + `  - {at: day 11, extend: truce, for: 5d, by: south}
  - {at: day 16, object: truce, by: south}
horizon: 20d
`

func TestTheEndOfTheRunHidesNoLastingFault(t *testing.T) {
	r, _ := stressed(t, lostObjection, quickly)
	if f := r.Shortest(); f.OnlyHorizon || f.Steps[0] != "{at: day 16, crash: south, for: 1d1m}" {
		t.Errorf("the shortest fault is %v, and matters only at the horizon: %t", f.Steps, f.OnlyHorizon)
	}
	wantText(t, shortText(r), "day 16")
}

func TestOnlyAnEarlierEndIsCalledSooner(t *testing.T) {
	file := renewing + "  - {at: day 21, object: truce, by: south}\n"
	usual := must(quickly(t.Context(), parse(t, file))).Plans[0].Agreement.Until
	r, _ := stressed(t, file, quickly)
	sooner := 0
	for _, f := range r.Findings {
		if !f.Changes[0].Sooner {
			continue
		}
		sooner++
		s := parse(t, f.Text)
		for i := range s.Script {
			if s.Script[i].For != nil {
				s.Script[i].For = new(max(f.For, f.UpTo))
			}
		}
		if end := must(quickly(t.Context(), s)).Plans[0].Agreement.Until; end >= usual {
			t.Errorf("the longest such fault ends the truce at %s, and not before %s: %s", end, usual, r.Sentence(f))
		}
	}
	endsLater := func(f *stress.Finding) bool {
		return f.For == 11*terms.Day && strings.Contains(r.Sentence(f), "is not extended")
	}
	if sooner == 0 || !slices.ContainsFunc(r.Findings, endsLater) {
		t.Errorf("want faults that end the truce sooner, and a longer one that does not:\n%s", shortText(r))
	}
}

func TestTheTextAgreesWithSurvives(t *testing.T) {
	const passes, fails = ") changes the outcome", "Shortest fault found"
	// Moscow's consent can miss the end of the run, long before it misses the deadline.
	passing := strings.Replace(talks, "window: 2d", "window: 5d", 1) + waiting + "horizon: 3d\n"
	for _, c := range []struct {
		file   string
		length terms.Duration
		want   string
	}{
		{lostObjection, terms.Day, passes},
		{lostObjection, 3 * terms.Day, "starting on day 16"},
		{passing, terms.Day, passes},
		{passing, 40 * terms.Hour, "only because the run ends"},
	} {
		for _, noLonger := range []bool{true, false} {
			o := stress.Options{Seed: 1, Play: quickly, Survives: c.length, NoLonger: noLonger}
			r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(c.file)), o))
			got := shortText(r)
			wantText(t, got, c.want)
			survives := r.Failure() == ""
			if strings.Contains(got, passes) != survives || !survives && !strings.Contains(got, fails) {
				t.Errorf("with %s, the failure is %q, but the text is:\n%s", c.length, r.Failure(), got)
			}
		}
	}
}

func TestAnExpectationLengthensTheRunsWithFaultsToo(t *testing.T) {
	r := surviving(t, `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {buffer: 20 km}, starts: day 40}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, consent: truce, by: [north, south]}
expect: [{at: day 41, plan: truce, is: in-force}]
`, terms.Hour)
	for _, f := range r.Findings {
		t.Errorf("a harmless fault is a finding: %s", r.Sentence(f))
	}
}
