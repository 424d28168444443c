package wording_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

func TestRulesAreReadable(t *testing.T) {
	rule := terms.Rule{Kind: terms.RuleAny, Rules: []terms.Rule{
		{Kind: terms.RuleWeight, Number: terms.Int(8), Of: "votes"}, {Kind: terms.RuleAllBut, N: 2}}}
	want := "the consenting members hold 8 or more of the votes, or at most 2 members do not consent"
	if got := wording.WordsOf(&terms.Charter{}).Rule(rule); got != want {
		t.Errorf("the rule in words: got %q, want %q", got, want)
	}
	if got := wording.WordsOf(&terms.Charter{}).Rule(terms.Rule{Kind: terms.RuleConsensusMinus, N: 1}); got != "at most 1 member objects" {
		t.Errorf("the rule in words: got %q, want “at most 1 member objects”", got)
	}
}
