package connect

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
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
