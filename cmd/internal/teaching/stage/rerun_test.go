package stage

import (
	"strings"
	"testing"
)

func TestChangingTheRulesReplaysTheClicks(t *testing.T) {
	var house House
	defer house.Close()
	for _, c := range []struct{ from, to, clicks, note string }{
		{"free3-without-vote.10.t1t2d1d5c0s0d3d8", "free3", "t1t2d1d5c0s0d3d8", "Replayed 8 clicks"},
		{"free.2.c1c2c3", "free5-without-vote", "c1c2", "Replayed 2 clicks"},
		{"free5-without-vote.1.c1", "", "c1", "Replayed 1 click "},
		{"free3.11.t1t2d1d5c0s0d3d8c0c1", "free3-without-vote", "t1t2d1d5c0s0d3d8", "at the violation, after click 8 of 10"},
		{"free3.3.c1z0c2", "free3-without-vote", "c1", "click 2 of 3 (snapshot on London) is no longer possible"},
		{"election.1.n", "free5-without-vote", "", ""},
	} {
		a, err := house.Ask(asJSON(Question{Press: Press{Do: "rules"}, Address: c.from, Scene: c.to}))
		if err != nil {
			t.Fatal(c.from, err)
		}
		if a.Clicks != c.clicks || !strings.Contains(a.Note, c.note) || a.Step != len(a.Frames)-1 {
			t.Errorf("%s gives the clicks %q, step %d and the note %q", c.from, a.Clicks, a.Step, a.Note)
		}
		if _, again := stepsOf(t, a.Scene+".0."+a.Clicks); digestOf(again) != digestOf(a.Frames) {
			t.Errorf("after %s, the new link gives other steps", c.from)
		}
	}
}

func TestTheComparisonSaysThatAnEntrySurvives(t *testing.T) {
	got := verdictOn(t, "p-unsaved", "v0n2c0c1c2s0s1s2n6").WithAllRules
	if !strings.Contains(got, "entry 4 survives the crash") || strings.Contains(got, "commit") {
		t.Error(got)
	}
}
