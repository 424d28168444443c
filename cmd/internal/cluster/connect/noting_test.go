package connect

import (
	"slices"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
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
	crash := model.Fault{Kind: model.FaultCrash, Capitals: []string{"north", "south"}}
	if got := withoutIdleCrashes(crash, []string{"north"}); !slices.Equal(got.Capitals, []string{"south"}) {
		t.Errorf("got a crash of %v, want only south", got.Capitals)
	}
	if got := withoutIdleCrashes(crash, crash.Capitals); got != nil {
		t.Errorf("got %+v on a stopped cluster", got)
	}
}

func TestAMoveAfterTheVoteIsNotLost(t *testing.T) {
	event := func(at terms.Instant, kind terms.EventKind, outcome terms.Outcome) terms.Entry {
		return terms.Entry{Result: terms.Result{Events: []terms.Event{{Time: at, Kind: kind, Plan: "truce", Detail: string(outcome)}}}}
	}
	opened := event(1, terms.EventStageOpened, "")
	lapsed := []terms.Entry{opened, event(5, terms.EventDecided, terms.Lapsed), event(8, terms.EventStageOpened, "")}
	adopted := []terms.Entry{opened, event(5, terms.EventDecided, terms.Adopted), event(8, terms.EventExpired, "")}
	request := terms.Entry{Move: terms.Move{Verb: terms.VerbExtend, Plan: "truce", Time: 6}}
	extended := []terms.Entry{opened, adopted[1], request, event(8, terms.EventExtended, "")}
	for name, c := range map[string]struct {
		record []terms.Entry
		verb   terms.Verb
		at     terms.Instant
		length uint64
		want   bool
	}{
		"before the deadline":           {lapsed, terms.VerbConsent, 4, 1, false},
		"at the deadline":               {lapsed, terms.VerbConsent, 5, 1, false},
		"after the lapse":               {lapsed, terms.VerbConsent, 5, 2, true},
		"before the lapse was recorded": {lapsed, terms.VerbConsent, 6, 1, true},
		"a new proposal":                {lapsed, terms.VerbPropose, 6, 2, false},
		"in a new vote":                 {lapsed, terms.VerbConsent, 9, 3, false},
		"a veto after the adoption":     {adopted, terms.VerbVeto, 6, 2, true},
		"a consent that would join":     {adopted, terms.VerbConsent, 6, 2, false},
		"a veto of an extension":        {extended, terms.VerbVeto, 7, 3, false},
		"a veto after the extension":    {extended, terms.VerbVeto, 9, 4, true},
		"an amendment of an extension":  {extended, terms.VerbAmend, 7, 3, true},
		"a consent after the expiry":    {adopted, terms.VerbConsent, 9, 3, true},
	} {
		n := &notes.Note{Time: c.at, Length: c.length, Move: &terms.Move{Verb: c.verb, Plan: "truce"}}
		if got := cameTooLate(n, c.record); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
