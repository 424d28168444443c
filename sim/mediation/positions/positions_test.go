package positions_test

import (
	"cmp"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/policy"
)

func file(t testing.TB, name string) string {
	t.Helper()
	b, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func parse(t *testing.T, src string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(src)))
	if err != nil || len(s.Warnings) > 0 {
		t.Fatalf("%v %v\n%s", err, s, src)
	}
	return s
}

func sheetOf(csv string) (*positions.Sheet, error) {
	table, _ := positions.Split(csv)
	g, err := table.Grid()
	if err != nil {
		return nil, err
	}
	return positions.Read(g, positions.Options{Command: "parley import s.csv"})
}

func read(t *testing.T, csv string) *model.Scenario {
	t.Helper()
	sheet, err := sheetOf(csv)
	if err != nil {
		t.Fatalf("%v\n%s", err, csv)
	}
	src, _ := sheet.Scenario("positions")
	return parse(t, src)
}

// TestMeaning reads one sheet as spreadsheets save it, and as people type it.
func TestMeaning(t *testing.T) {
	csv, want := file(t, "positions.csv"), parse(t, file(t, "positions.yaml"))
	with := func(separator string) string {
		return strings.NewReplacer(`"Unarmed, from Cestra"`, "Unarmed, from Cestra", ",", separator).Replace(csv)
	}
	for name, variant := range map[string]string{
		"as it is":         csv,
		"semicolons":       "sep=;\n" + strings.ReplaceAll(with(";"), ";50;", ";50,0;"),
		"tabs":             with("\t"),
		"capitals":         strings.NewReplacer("Article,Value", "ARTICLE,value", ",x,", ",X,", "refuses", "Refuses", "needs", "NEEDS", "yes", "Yes", "Walks away", "WALKS AWAY").Replace(csv),
		"title":            "Positions,,,\n\n" + strings.ReplaceAll(csv, "\n3.", "\n,,,,,,\n\nPart two\n3."),
		"repeated titles":  strings.Replace(csv, "\n,Aid only", "\n5. River crossing,Aid only", 1),
		"another language": strings.Replace(with(";"), "Article;Value", "Artikel;Wert", 1),
		"notes":            strings.Replace(strings.Replace(csv, "Cestra\n", "Cestra,Notes\n", 1), "20,5,\n", "20,5,,\"said in\nMay\"\n", 1),
	} {
		got := read(t, variant)
		if !reflect.DeepEqual(got.Charter, want.Charter) || !reflect.DeepEqual(got.Parties, want.Parties) || got.Title != want.Title {
			t.Errorf("%s: got\n%+v\n%+v\nwant\n%+v\n%+v", name, got.Charter, got.Parties, want.Charter, want.Parties)
		}
		for i := range want.Plans {
			if !reflect.DeepEqual(got.Plans[i].Draft, want.Plans[i].Draft) || !reflect.DeepEqual(got.Script[i].Move, want.Script[i].Move) {
				t.Errorf("%s: got the plan %+v, want %+v", name, got.Plans[i], want.Plans[i])
			}
		}
	}
}

func TestWrite(t *testing.T) {
	table, _ := positions.Split(file(t, "positions.csv"))
	want := table.Rows()
	for i := 1; i < len(want); i++ { // the title stands in every row
		want[i][0] = cmp.Or(want[i][0], want[i-1][0])
	}
	if got := positions.Of(parse(t, file(t, "positions.yaml")), nil).Cells(); !reflect.DeepEqual(got, want) {
		t.Errorf("got\n%q\nwant\n%q", got, want)
	}
}

func TestMistakes(t *testing.T) {
	csv := file(t, "positions.csv")
	for _, c := range [][3]string{
		{"Joint patrols,x,,", "Joint patrols,x,x,", "D9: Second draft (by the mediator) has two values for term 3. Keep one x."},
		{"\n3. Monitors,None,,,10,0,refuses", "\n\n3. Monitors,None,,,10,0,refuzes", "G8: Cestra has “refuzes”. Write “refuses”, “needs”"},
		{"0 to 9 km,5,", "0 to 9 km,x,", "C4: Term 2 is a range. In place of the x, write the number"},
		{"0 to 9 km,5,", "0 to 9 km,12,", "C4: 12 is not in “0 to 9 km”."},
		{"0 to 9 km", "0 to 10 km", "B5: The interval in row 4 ends at 10, and both ends are inclusive. Start this one at 11"},
		{"21 to 30 km", "more", "B6: Term 2 is a range, but “more” is not an interval within it."},
		{",,25,0,", `,,"1,500",0,`, "E14: "},
		{"50,45,", "50,45,3", "G18: Cestra has no points"},
		{",Aid only", ",", "B13: This row has no value."},
		{",Aid only", ",closed", "B13: “closed” is in row 12, too."},
		{"Borvia,Cestra", "Borvia,", "G1: This column has no heading"},
		{"Borvia,Cestra", "Borvia,borvia", "G1: Column F is also called “borvia”."},
		{"Closed,,,", "Closed,refuses,,", "C12: First draft (by the mediator) has an x, so it is a draft"},
		{csv, "hello", "A1: No heading row found."},
	} {
		if _, err := sheetOf(strings.Replace(csv, c[0], c[1], 1)); err == nil || !strings.HasPrefix(err.Error(), c[2]) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%q: got %v, want only %s", c[1], err, c[2])
		}
	}
}

// TestRanges checks points and limits in stretches, a draft without an x, and a number whose
// meaning another cell shows.
func TestRanges(t *testing.T) {
	s := read(t, "Article;Value;Draft;North;South\nArmy;400,000 to 550,000 soldiers by 50,000;;1,5;needs\n;600,000 to 750,000;600,000;refuses 7;\n;800,000 to 1,000,000;;4;needs\nWalks away below;;;2;\n")
	if v := s.Plans[0].Draft.Terms[0].Value.String(); v != "600000" {
		t.Errorf("the draft has %s", v)
	}
	for n, want := range map[int64]string{550_000: "1.5 refuses accepts", 600_000: "7 refuses holds-back", 750_000: "7 refuses holds-back", 800_000: "4 accepts accepts"} {
		text := []terms.Setting{{Term: "army", Value: terms.Quantity(terms.Int(n))}}
		north := policy.Assess(s, "north", text)
		if got := north.Points.String() + " " + string(north.Stance()) + " " + string(policy.Assess(s, "south", text).Stance()); got != want {
			t.Errorf("%d: got %s, want %s", n, got, want)
		}
	}
}

func TestAnyTitle(t *testing.T) {
	s := read(t, "Article,Value,2025,Київ,Everyone,Mediator,नेपाल\n\"Who: #1, {really}?\",'=1+1,x,refuses,,,\n,30 days,,,needs,,\n,!!!,,,,,\nTerm,1 to 2 weeks,x,,,,\n,3 to 6 months,,,,,\n")
	if got := s.Charter.Terms[0].Titles; s.Charter.Terms[0].Title != "Who: #1, {really}?" || !reflect.DeepEqual(got, []string{"=1+1", "30 days", "!!!"}) || len(s.Charter.Terms[1].Options) != 2 {
		t.Errorf("got %+v", s.Charter.Terms)
	}
}

func TestAPartyThatOnlyAcceptsGetsNoWarning(t *testing.T) {
	sheet, err := sheetOf("Article,Value,North,South\nMonitors,UN,accepts,accepts\n,OSCE,,refuses\n")
	if err != nil {
		t.Fatal(err)
	}
	src, _ := sheet.Scenario("s")
	if parse(t, src); strings.Count(src, "otherwise: consent") != 1 {
		t.Errorf("want \"otherwise: consent\" for North alone, got:\n%s", src)
	}
}
