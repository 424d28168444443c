package connect

import (
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

func TestWhatANewTextReplaces(t *testing.T) {
	amended := &terms.Entry{
		Move:   terms.Move{Capital: "north", Verb: terms.VerbAmend, Plan: "truce"},
		Result: terms.Result{Events: []terms.Event{{Plan: "truce", Version: 2}}},
	}
	for _, c := range []struct {
		capital string
		verb    terms.Verb
		want    bool
	}{
		{"south", terms.VerbConsent, true},
		{"south", terms.VerbVeto, false},
		{"south", terms.VerbAmend, false},
		{"north", terms.VerbAmend, true},
	} {
		lost := &terms.Move{Capital: c.capital, Verb: c.verb, Plan: "truce"}
		if got := replaces(amended, lost); got != c.want {
			t.Errorf("%s by %s is replaced: %t, want %t", c.verb, c.capital, got, c.want)
		}
	}
}

func TestANodeThatIsDownDoesNotCrash(t *testing.T) {
	crash := scenarios.Fault{Kind: scenarios.FaultCrash, Capitals: []string{"north", "south"}}
	if got := withoutIdleCrashes(crash, []string{"north"}); !slices.Equal(got.Capitals, []string{"south"}) {
		t.Errorf("got a crash of %v, want only south", got.Capitals)
	}
	if got := withoutIdleCrashes(crash, crash.Capitals); got != nil {
		t.Errorf("got %+v on a stopped cluster", got)
	}
}
