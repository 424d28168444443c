package report_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/golden"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// TestBargaining compares the reports of talks that end with a deal, and without one, with golden
// files.
func TestBargaining(t *testing.T) {
	for _, id := range []string{"bargained", "impasse"} {
		golden.Check(t, "testdata/"+id+".txt", reporttest.Text(t, reporttest.PlayDirect(t, "testdata/"+id+".yaml"), report.Options{}))
	}
	run := reporttest.PlayDirect(t, "six-in-the-valley")
	short := strings.Count(reporttest.Text(t, run, report.Options{}), " objects to ")
	run.Verbose = true
	if long := strings.Count(reporttest.Text(t, run, report.Options{}), " objects to "); short < 5 || long < 10*short {
		t.Errorf("%d objections are written out, and %d with Verbose; want those to three versions, and all", short, long)
	}
}

func TestBargainingAsJSON(t *testing.T) {
	type deal struct {
		Terms  map[string]any
		Points map[string]float64
	}
	var got struct {
		Bargaining []struct {
			Versions           []struct{ By string }
			Impasses           []struct{ Terms []string }
			Last, Nash, Better *deal
		}
	}
	read := func(id string) {
		b, err := json.Marshal(report.JSON([]report.Run{*reporttest.PlayDirect(t, "testdata/"+id+".yaml")}))
		if got.Bargaining = nil; err != nil || json.Unmarshal(b, &got) != nil || len(got.Bargaining) != 1 {
			t.Fatalf("got %s and the error %v, want one plan under bargaining", b, err)
		}
	}
	read("bargained")
	if b := got.Bargaining[0]; len(b.Versions) < 2 || b.Nash == nil || b.Better == nil || b.Better.Points["port"] <= b.Last.Points["port"] {
		t.Errorf("got %+v, want versions, the Nash point and a deal that is better for port", b)
	}
	read("impasse")
	if b := got.Bargaining[0]; len(b.Impasses) != 1 || strings.Join(b.Impasses[0].Terms, " ") != "land alliance" || b.Nash != nil {
		t.Errorf("got %+v, want an impasse on land and alliance, and no points", b)
	}
}

// TestBargainingForAParty checks that a party's version has the table, but nobody's points, and not
// how firm the others' objections were.
func TestBargainingForAParty(t *testing.T) {
	whole := reporttest.PlayDirect(t, "testdata/bargained.yaml")
	if all := report.Bargaining(whole); all[0].Map == nil || len(all[0].Map.Path) != len(all[0].Versions)-1 || len(all[0].Map.Accepted)+len(all[0].Map.Refused) != 18 {
		t.Fatalf("got %+v, want a map with the 18 deals and each version", all)
	}
	for _, party := range []string{"town", "everyone"} {
		run, err := whole.For(party)
		if err != nil {
			t.Fatal(err)
		}
		talks := report.Bargaining(run)
		if len(talks) != 1 || len(talks[0].Versions) < 3 || talks[0].Points != nil || talks[0].Map != nil {
			t.Fatalf("for %s: got %+v, want the versions without points and map", party, talks)
		}
		b, _ := json.Marshal(report.JSON([]report.Run{*run}))
		for _, secret := range []string{"too little", "not yet", "Nash", "nash", "better"} {
			if strings.Contains(reporttest.Text(t, run, report.Options{})+string(b), secret) {
				t.Errorf("the version for %s has %q", party, secret)
			}
		}
	}
}

func TestOnlyBargainedVersionsAreMidBargain(t *testing.T) {
	for name, want := range map[string]bool{"six-in-the-valley": true, "one-month-truce": false} {
		captions := report.Captions(reporttest.PlayDirect(t, name))
		if got := slices.ContainsFunc(captions, func(x report.Caption) bool { return x.IsMidBargain }); got != want {
			t.Errorf("%s has moves in the middle of a bargain: %t", name, got)
		}
	}
}
