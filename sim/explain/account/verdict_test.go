package account_test

import (
	"fmt"
	"regexp"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

var faultStep = regexp.MustCompile(`(?m)^  - \{.*\b(crash|isolate|pause|partition|cut|slow|drop|chair|restart|heal): .*\n`)

// isChanged is the manual's table "What counts as a change", for two runs in which every agreement has run its course.
func isChanged(with, without *terms.PlanView) bool {
	fate := func(v *terms.PlanView) string {
		a := v.Agreement
		if a == nil {
			return fmt.Sprint("open: ", v.Version > 0 && v.Outcome == terms.Open)
		}
		var cause terms.EndCause
		if end := a.Facts.Ending; end != nil && end.Cause != terms.EndedUnextended && end.Cause != terms.EndedAsAgreed {
			cause = end.Cause
		}
		tookEffect := a.Since != 0 && a.Since != a.Until
		return fmt.Sprint(sim.FileText(v.Terms), slices.Sorted(slices.Values(a.Bound)), a.Status, tookEffect, a.Extensions, cause)
	}
	if fate(with) != fate(without) {
		return true
	}
	a, b := with.Agreement, without.Agreement
	endsEarly := a != nil && a.Until != 0 && a.Until < b.Until && a.Until.Sub(a.Since) < b.Until.Sub(b.Since)
	return endsEarly
}

func TestAFaultDecidesExactlyIfTheTextWithoutFaultsEndsOtherwise(t *testing.T) {
	counts := map[account.Cause]int{}
	for _, seed := range depth.Seeds(uint64(200)) {
		for _, text := range []string{newAmendedTalks(seed).withDependentMoves(seed).withFaults(), "horizon: 200d\n" + grown.Several(seed)} {
			played, faultless := playText(t, text), playDirect(t, faultStep.ReplaceAllString(text, ""))
			if faultless.Scenario.HasFaults() {
				t.Fatalf("seed %d: a fault is left in\n%s", seed, text)
			}
			for _, p := range account.Of(played) {
				other := &faultless.Plans[slices.IndexFunc(faultless.Plans, func(v terms.PlanView) bool { return v.ID == p.View.ID })]
				want := account.Parties
				if isChanged(p.View, other) {
					want = account.Fault
				} else if other.Version == 0 && p.View.Version > 0 {
					want = account.Unknown // there is no vote to compare with
				}
				counts[want]++
				if p.Cause != want {
					t.Errorf("seed %d: %s is decided by %s, want %s:\n%s", seed, p.View.ID, p.Cause, want, text)
				}
			}
		}
	}
	if min(counts[account.Fault], counts[account.Parties]) < depth.Floor(30) {
		t.Errorf("too few cases of one kind: %v", counts)
	}
}
