package terms

import (
	"strings"
	"testing"
)

// TestHolds checks the method Test.Holds, which says whether a plan's text passes a Test. A text
// that does not set the term of the Test passes only "unset" and "not-in".
func TestHolds(t *testing.T) {
	text := parseMove("amend p set flag=true pick=x sum=4 span=2h who=a+b").Set
	for test, want := range map[string]bool{
		"term flag in true": true, "term flag in false": false,
		"term pick in y x": true, "term pick not-in y z": true, "term pick not-in x": false,
		"term sum < 4": false, "term sum <= 4": true, "term sum > 3": true, "term sum >= 5": false, "term sum >= 2h": false,
		"term span >= 2h": true, "term span < 2h": false, "term pick < 4": false,
		"term who in a+": true, "term who in a+c": false, "term who not-in c+": true,
		"term sum set": true, "term sum unset": false,
		"term line set": false, "term line unset": true, "term line in x": false, "term line not-in x": true, "term line < 4": false,
	} {
		if got := parseCondition(test).Test.Holds(text); got != want {
			t.Errorf("“%s” for the text %v: Holds returns %t, want %t", test, text, got, want)
		}
	}
}

// TestInvalidValues checks that a term accepts only valid values of its own kind.
func TestInvalidValues(t *testing.T) {
	s := newState(sampleCharter)
	for _, set := range []Setting{
		{"flag", Value{Kind: KindFlag, Choice: "x"}},
		{"flag", Value{}},
		{"span", Span(-Hour)},
		{"who", Value{Kind: KindSet, Set: []string{"b", "a"}}},
		{"who", Value{Kind: KindSet, Set: []string{"a", "a"}}},
		{"sum", Quantity(3 * One)},
		{"sum", Quantity(12 * One)},
	} {
		if s.checkSetting(set) == nil {
			t.Errorf("the term %s accepts the invalid value %s", set.Term, jsonText(set.Value))
		}
	}
}

// TestCharterValidate checks the error for charters with one mistake each.
func TestCharterValidate(t *testing.T) {
	for _, tt := range []struct {
		want   string
		change func(c *Charter)
	}{
		{"duplicate", func(c *Charter) { c.Capitals[1].ID = "a" }},
		{"role must be", func(c *Charter) { c.Capitals[1].Role = "king" }},
		{"the key must be", func(c *Charter) { c.Capitals[1].Key = []byte{1} }},
		{"weight", func(c *Charter) { c.Capitals[3].Weights = []Weight{{"votes", -1}} }},
		{"1 to 1000 capitals", func(c *Charter) { c.Capitals = nil }},
		{"two options", func(c *Charter) { c.Terms[1].Options = nil }},
		{"invalid range", func(c *Charter) { c.Terms[2].Max = -1 }},
		{"kind must be", func(c *Charter) { c.Terms[2].Kind = "poem" }},
		{"observer", func(c *Charter) { c.Terms[5].ReservedTo = []string{"watcher"} }},
		{"unknown capital", func(c *Charter) { c.Terms[5].ReservedTo = []string{"oslo"} }},
		{"at least one stage", func(c *Charter) { c.Procedures[0].Stages = nil }},
		{"on_amendment", func(c *Charter) { c.Procedures[0].OnAmendment = "burn" }},
		{"at least one member", func(c *Charter) { c.Procedures[0].Stages[0].Members = nil }},
		{"listed twice", func(c *Charter) { c.Procedures[0].Stages[0].Members = []string{"a", "a"} }},
		{"cannot be listed here", func(c *Charter) { c.Procedures[0].Stages[0].Members = []string{"a", "watcher"} }},
		{"silence", func(c *Charter) { c.Procedures[0].Stages[0].Silence = "gold" }},
		{"decides", func(c *Charter) { c.Procedures[0].Stages[0].Decides = "never" }},
		{"never be met", func(c *Charter) { c.Procedures[0].Stages[0].Rule = parseRule("yes 3") }},
		{"is a Raft voter", func(c *Charter) {
			for i := range c.Capitals {
				c.Capitals[i].NonVoter = true
			}
		}},
	} {
		m := encodeAndDecode(&Move{Verb: VerbCharter, Charter: sampleCharter})
		tt.change(m.Charter)
		if err := m.Charter.Validate(); err == nil || !strings.Contains(err.Error(), tt.want) {
			t.Errorf("a charter with one mistake: got the error %v, want one that contains %q", err, tt.want)
		}
	}
	if err := sampleCharter.Validate(); err != nil {
		t.Errorf("a valid charter is refused: %v", err)
	}
}

// TestMalformedMovesAreRecorded checks that Apply refuses malformed moves, but records them.
func TestMalformedMovesAreRecorded(t *testing.T) {
	for name, m := range map[string]Move{
		"a long text":                     {Verb: VerbSay, Text: strings.Repeat("a", MaxText+1)},
		"a long id":                       {Verb: VerbPropose, Plan: strings.Repeat("a", maxName+1)},
		"a long duration":                 {Verb: VerbExtend, For: maxDuration + 1},
		"a negative version":              {Verb: VerbConsent, Version: -1},
		"many cited terms":                {Verb: VerbVeto, Citing: make([]string, maxList+1)},
		"an unknown kind of value":        {Verb: VerbPledge, Term: "sum", Value: &Value{Kind: "poem"}},
		"many conditions":                 {Verb: VerbPropose, Plan: "p", Draft: &Draft{Procedure: "quick", Requires: make([]Condition, maxList+1)}},
		"no draft":                        {Verb: VerbPropose, Plan: "p"},
		"a negative number of violations": {Verb: VerbPropose, Plan: "p", Draft: &Draft{Procedure: "quick", CollapsesAfter: -1}},
		"an unknown verb":                 {Verb: "dance"},
	} {
		s := newState(sampleCharter)
		m.Capital, m.Number, m.Time = "a", 1, s.Now()
		if r := s.Apply(&m); r.Code != RefusedMalformed || r.Sequence != 2 {
			t.Errorf("%s: got %+v, want the code %q and Sequence 2", name, r, RefusedMalformed)
		}
	}
}
