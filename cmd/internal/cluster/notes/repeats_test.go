package notes

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

func TestWhichFailedVoteIsARepeat(t *testing.T) {
	did := func(id string, verb terms.Verb, kinds ...terms.EventKind) terms.Entry {
		e := terms.Entry{Move: terms.Move{Capital: id, Verb: verb, Plan: "dam"}}
		for _, kind := range kinds {
			e.Result.Events = append(e.Result.Events, terms.Event{Kind: kind, Plan: "dam", Capitals: []string{"a"}})
		}
		return e
	}
	const consent, veto = terms.VerbConsent, terms.VerbVeto
	const opened, passed = terms.EventStageOpened, terms.EventStagePassed
	type record = []terms.Entry
	for name, c := range map[string]struct {
		record record
		failed terms.Verb
		want   bool
	}{
		"the same vote":            {record{did("a", consent), did("b", veto)}, consent, true},
		"another vote":             {record{did("a", consent)}, veto, false},
		"another capital's vote":   {record{did("b", consent)}, consent, false},
		"its own proposal":         {record{did("a", terms.VerbPropose, opened)}, consent, true},
		"a new text":               {record{did("a", consent), did("b", terms.VerbAmend)}, consent, false},
		"a new stage":              {record{did("a", consent, passed, opened)}, consent, false},
		"after leaving":            {record{did("a", consent), did("a", terms.VerbLeave)}, consent, false},
		"after an expulsion":       {record{did("a", consent), did("b", terms.VerbExpel, terms.EventExpelled)}, consent, false},
		"a veto outlasts its text": {record{did("a", veto), did("b", terms.VerbAmend, opened)}, veto, true},
		"a cleared veto":           {record{did("a", veto), did("b", terms.VerbAmend, terms.EventVetoCleared)}, veto, false},
		"a lifted veto":            {record{did("a", veto), did("a", terms.VerbLift)}, veto, false},
	} {
		n := Note{Length: uint64(len(c.record)), Move: &terms.Move{Capital: "a", Verb: c.failed, Plan: "dam"}}
		if got := n.repeatsVote(c.record); got != c.want {
			t.Errorf("%s: is a repeat: %t, want %t", name, got, c.want)
		}
	}
}
