package wording_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
)

// TestAmendmentOfPlanProposedAgain checks that the values of the first proposal are forgotten.
func TestAmendmentOfPlanProposedAgain(t *testing.T) {
	line := report.NewCaptioner(wording.WordsOf(&terms.Charter{}))
	force := func(option string) []terms.Setting {
		return []terms.Setting{{Term: "force", Value: terms.Choice(option)}}
	}
	var got []wording.Line
	for _, m := range []terms.Move{{Verb: terms.VerbPropose, Draft: &terms.Draft{Terms: force("coalition")}},
		{Verb: terms.VerbPropose, Draft: &terms.Draft{}}, {Verb: terms.VerbAmend, Set: force("un")}} {
		m.Plan = "truce"
		got = line.Item(&sim.Item{Kind: sim.ItemMove, Move: &sim.Played{Move: m, Outcome: "recorded"}})[0].Lines
	}
	if want := "force: un"; len(got) != 1 || got[0].Text != want {
		t.Errorf("the amendment in words: got %v, want %q", got, want)
	}
}

func TestEveryVerbHasWords(t *testing.T) {
	unknown := &terms.Move{Verb: "unknown"}
	for _, verb := range terms.Verbs() {
		m := &terms.Move{Verb: verb}
		if noun := wording.MoveNoun(m); noun == wording.MoveNoun(unknown) {
			t.Errorf("%s is only called %q: add it to moveNouns", verb, noun)
		}
		if short := report.ShortVerb(m); short == report.ShortVerb(unknown) || short == string(verb) {
			t.Errorf("%s has the label %q: add it to shortVerbs", verb, short)
		}
	}
}
