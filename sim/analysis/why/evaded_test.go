package why_test

import (
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/why"
)

func explainFate(t *testing.T, name string, o why.Options) *why.Answer {
	src, err := os.ReadFile("../../testdata/fates/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	return explain(t, testPlayer{t: t}, string(src), o)
}

func TestNoChangeMakesAVetoMissTheVote(t *testing.T) {
	a := explainFate(t, "why-moves-a-step-to-void-a-veto", why.Options{Limit: 50})
	wantFlips(t, a, "South had not vetoed version 2 (day 4)")
	for _, f := range a.Flips {
		for _, c := range f.Changes {
			if c.Kind == why.KindTime || strings.Contains(c.Text, "had not amended") {
				t.Errorf("listed: %s", c.Text)
			}
		}
	}
}

func TestNobodyIsAskedAboutAnAdoptedPlan(t *testing.T) {
	a := explainFate(t, "why-asks-those-who-have-signed", why.Options{Plan: "pause"})
	if hasFact(a, "“truce”") || !hasFact(a, "Ask North and South") {
		t.Errorf("facts: %+v", a.Facts)
	}
}
