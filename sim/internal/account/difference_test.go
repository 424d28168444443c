package account

import (
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

func consentAt(at terms.Instant) terms.Move {
	return terms.Move{Capital: "south", Verb: terms.VerbConsent, Plan: "truce", Time: at}
}

func TestALostMoveIsMatchedWithItsNearestLike(t *testing.T) {
	all := []*terms.Entry{{Move: consentAt(10)}, {Move: consentAt(20)}, {Move: consentAt(30)}}
	for at, want := range map[terms.Instant]int{1: 0, 15: 0, 19: 1, 21: 1, 40: 2} {
		if got := slices.Index(all, nearest(all, new(consentAt(at)), at)); got != want {
			t.Errorf("at %d: got entry %d, want %d", at, got, want)
		}
	}
}

func TestAnAnswerPrecedesOnlyALaterText(t *testing.T) {
	vote := &round{version: 2, opened: 10}
	for name, x := range map[string]struct {
		version int
		made    terms.Instant
		want    bool
	}{
		"to the old text, before the new": {1, 9, true},
		"to the old text, with the new":   {1, 10, false},
		"to the new text":                 {2, 9, false},
		"to any text":                     {0, 9, false},
	} {
		held := heldMove{Move: consentAt(x.made)}
		held.Version, held.from = x.version, x.made
		if got := held.precedesText(new(consentAt(11)), vote); got != x.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestARecordShowsWhoHasAnsweredWhichPlan(t *testing.T) {
	r := &sim.Report{Record: []terms.Entry{{Move: consentAt(1)}}}
	for x, want := range map[[2]string]bool{{"south", "truce"}: true, {"north", "truce"}: false, {"south", "peace"}: false} {
		if got := hasAnswered(r, x[0], x[1]); got != want {
			t.Errorf("%s: got %v", x, got)
		}
	}
}
