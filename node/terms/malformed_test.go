package terms

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// TestMalformedMoves checks that Malformed refuses malformed moves. Apply must refuse those in the
// first list, too, for the same reason.
func TestMalformedMoves(t *testing.T) {
	long := strings.Repeat("x", maxName+1)
	many := make([]string, maxList+1)
	deep := Condition{Plan: "p", Is: "open"}
	for range maxDepth + 1 {
		deep = Condition{All: []Condition{deep}}
	}
	key := make([]byte, 31)
	for name, m := range map[string]Move{
		"a long text":                  {Verb: VerbSay, Text: strings.Repeat("x", MaxText+1)},
		"a long id":                    {Verb: VerbConsent, Plan: long},
		"a negative version":           {Verb: VerbConsent, Plan: "p", Version: -1},
		"an unknown kind of value":     {Verb: VerbPledge, Term: "sum", Value: &Value{Kind: "mood"}},
		"a long list":                  {Verb: VerbReport, Plan: "p", Of: many},
		"a long title":                 {Verb: VerbPropose, Plan: "q", Draft: &Draft{Title: strings.Repeat("x", MaxText+1)}},
		"an empty rival":               {Verb: VerbPropose, Plan: "q", Draft: &Draft{RivalOf: []string{""}}},
		"a long rival":                 {Verb: VerbPropose, Plan: "q", Draft: &Draft{RivalOf: []string{long}}},
		"a repeated rival":             {Verb: VerbPropose, Plan: "q", Draft: &Draft{RivalOf: []string{"p", "p"}}},
		"an unknown verb":              {Verb: "surrender"},
		"no draft":                     {Verb: VerbPropose, Plan: "q"},
		"a negated condition":          {Verb: VerbPledge, Term: "sum", If: &Condition{All: []Condition{{Plan: "p", Is: "open", Not: true}}}},
		"a deep condition":             {Verb: VerbPledge, Term: "sum", If: &deep},
		"an empty condition":           {Verb: VerbPledge, Term: "sum", If: &Condition{}},
		"a condition without a number": {Verb: VerbPledge, Term: "sum", If: &Condition{Pledged: "sum"}},
		"a condition without \"is\"":   {Verb: VerbPledge, Term: "sum", If: &Condition{Plan: "p"}},
		"no value to compare":          {Verb: VerbPledge, Term: "sum", If: &Condition{Test: &Test{Term: "sum", Op: OpLess}}},
		"no capital to admit":          {Verb: VerbAdmit},
	} {
		s := newState(sampleCharter)
		m.Capital, m.Number, m.Time = "a", 1, s.Now()
		refused := m.Malformed()
		if refused == nil || refused.Code != RefusedMalformed || refused.Sequence != 0 {
			t.Errorf("%s: Malformed returns %+v, want a refusal with the code %q and the sequence 0", name, refused, RefusedMalformed)
			continue
		}
		if r := s.Apply(&m); r.Code != refused.Code || r.Reason != refused.Reason {
			t.Errorf("%s: Malformed gives the code %q and the reason %q, but Apply gives %q and %q", name, refused.Code, refused.Reason, r.Code, r.Reason)
		}
	}
	// Malformed must refuse these moves, too. But Apply accepts some of them, and refuses others
	// for another reason.
	long = strings.Repeat("x", maxDetails)
	for name, m := range map[string]Move{
		"a long id in \"against\"":     {Verb: VerbReport, Plan: "p", Against: long},
		"a long citation":              {Verb: VerbVeto, Plan: "p", Citing: []string{long}},
		"a term cited twice":           {Verb: VerbVeto, Plan: "p", Citing: []string{"sum", "sum"}},
		"a long choice":                {Verb: VerbAmend, Plan: "p", Set: []Setting{{"pick", Choice(long)}}},
		"a term set and dropped":       {Verb: VerbAmend, Plan: "p", Set: []Setting{{"pick", Choice("x")}}, Drop: []string{"pick"}},
		"a long id in a condition":     {Verb: VerbConsent, Plan: "p", If: &Condition{Any: []Condition{{Consented: []string{long}}}}},
		"many conditions":              {Verb: VerbConsent, Plan: "p", If: &Condition{Any: slices.Repeat([]Condition{{Plan: "p", Is: "open"}}, maxDetails/10)}},
		"a long name of a new capital": {Verb: VerbAdmit, Admit: &Capital{ID: "x", Name: long}},
		"many weights":                 {Verb: VerbAdmit, Admit: &Capital{ID: "x", Weights: make([]Weight, maxDetails)}},
		"a long signature":             {Verb: VerbSay, Signature: make([]byte, maxDetails)},
		"a short key":                  {Verb: VerbRekey, Key: key},
		"a text that is not UTF-8":     {Verb: VerbSay, Text: "\xff"},
		"an id that is not UTF-8":      {Verb: VerbConsent, Plan: "\xff"},
	} {
		if refused := m.Malformed(); refused == nil || refused.Code != RefusedMalformed {
			t.Errorf("%s: Malformed returns %+v, want a refusal with the code %q", name, refused, RefusedMalformed)
		}
	}
}

func TestMoveWithoutPlan(t *testing.T) {
	for _, verb := range []Verb{VerbConsent, VerbAmend, VerbReport, VerbDenounce} {
		s := newState(sampleCharter)
		r := s.Apply(&Move{Verb: verb, Capital: "a", Number: 1, Time: s.Now()})
		if want := fmt.Sprintf(`missing "plan": the verb %q needs a plan id`, verb); r.Code != RefusedUnknown || r.Reason != want {
			t.Errorf("%s without a plan: got the code %q and the reason %q, want %q and %q", verb, r.Code, r.Reason, RefusedUnknown, want)
		}
	}
}

// TestAcceptedMovesAreNotMalformed makes random moves. If Apply accepts a move, Malformed must not
// refuse it.
func TestAcceptedMovesAreNotMalformed(t *testing.T) {
	accepted := 0
	rapid.Check(t, func(t *rapid.T) {
		s := newState(sampleCharter)
		for range 30 {
			m := drawMove(t, s)
			refused := m.Malformed()
			if r := s.Apply(&m); !r.Refused {
				accepted++
				if refused != nil {
					t.Fatalf("Apply accepts %s, but Malformed refuses it: %s", jsonText(m), refused.Reason)
				}
			}
		}
	})
	if accepted == 0 {
		t.Error("Apply accepted none of the random moves, want one or more")
	}
}
