package positions_test

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/positions"
)

// This file tests what other packages call beside Read, Bind and Of.

func TestWhatHasHeadings(t *testing.T) {
	for src, want := range map[string]struct{ articleAndValue, any bool }{
		"Title\nArticle;Value\n": {true, true},
		"Issue\tNorth\tSouth\n":  {false, true},
		"No.,Party,Zone\n":       {false, true},
		"No.,Zone,Party\n":       {false, false},
		"Issue,North\n":          {false, false},
		",Issue,North\n":         {false, false},
		"Eld,Fen,Moor\n":         {false, false},
	} {
		table, articleAndValue := positions.Split(src)
		g, err := table.Grid()
		if err != nil || articleAndValue != want.articleAndValue || positions.HasHeadings(g) != want.any {
			t.Errorf("%q: got %v and %v (%v), want %v", src, articleAndValue, positions.HasHeadings(g), err, want)
		}
	}
}

func TestSplitAt(t *testing.T) {
	if table, _ := positions.SplitAt("Article,Value,North\tSouth\n", "\t"); len(table.Rows()[0]) != 2 {
		t.Errorf("got %q, want two cells", table.Rows())
	}
}

func TestReadStretch(t *testing.T) {
	for label, want := range map[string]string{
		"0 to 1000 by 500":          "0 1000 500 ",
		"0-1000 in steps of 500":    "0 1000 500 ",
		"0 to 1000 soldiers by 500": "0 1000 500 soldiers",
		" 0  to 9 km":               "0 9 0 km",
		"1,500 to 1,000,000":        "1500 1000000 0 ",
		"$600k to $1 million":       "600000 1000000 0 $",
		"1 to 2 million":            "1 2 0 million",
		"–9 to ‒5":                  "-9 -5 0 ",
		"$600 to $800k":             "error",
		"5 to 5":                    "5 5 0 ",
		"0 to 9 by 0":               "error",
		"9 to 0":                    "error",
		"9 km":                      "none",
		"0 to many":                 "none",
		"few to 9":                  "none",
		"0 to 9 or more":            "none",
	} {
		got := "none"
		if x, err := positions.ReadStretch(label); err != nil {
			got = "error"
		} else if x != nil {
			got = fmt.Sprint(x.From, " ", x.To, " ", x.Step, " ", x.Unit)
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", label, got, want)
		}
	}
}

func TestALimitHidesTheOtherWords(t *testing.T) {
	const firm, unsure = positions.Firm, positions.Unsure
	cells := []positions.Cell{{Refuses: unsure, Needs: firm, Accepts: true}, {Needs: firm, Accepts: true, Points: 5}, {Accepts: true}}
	want := []positions.Cell{{Refuses: unsure}, {Needs: firm, Points: 5}, {Accepts: true}}
	if got := positions.Shown(cells); !reflect.DeepEqual(got, want) || !cells[0].Accepts {
		t.Errorf("got %+v of %+v, want %+v of unchanged cells", got, cells, want)
	}
}

func TestColumnAsASentence(t *testing.T) {
	c := &positions.Column{Name: "C", Heading: "North", Says: "a party"}
	if got := c.String(); got != "C, “North”: a party." {
		t.Errorf("got %q", got)
	}
}

func TestALimitAboutOneTerm(t *testing.T) {
	limit := []terms.Test{{Term: "a"}, {Term: "a"}, {Term: "b"}}
	if !positions.IsAbout(limit[:2], "a") || positions.IsAbout(limit, "a") || positions.IsAbout(limit, "b") {
		t.Error("only the first two tests are about a alone")
	}
}

// TestRangeWithoutAStep is for the workbench, which makes articles of its own.
func TestRangeWithoutAStep(t *testing.T) {
	a := &positions.Article{Term: terms.Term{Title: "Gas", Kind: terms.KindQuantity, Max: terms.One}, Rows: []positions.Row{{To: terms.One}}}
	if got := a.Definition(); got != "{title: Gas, quantity: 0..1}" {
		t.Errorf("got %s", got)
	}
}

func TestStartingText(t *testing.T) {
	const scenario = `capitals: {north: {name: North}, south: {name: South}, isle: {name: Isle}}
terms:
  zone: {title: Zone, choice: {a: Wide, b: Narrow}}
  aid: {flag: true}
  gas: {quantity: 5..90}
  pause: {duration: [7d, 30d]}
plans: {draft: {title: Draft, working: true, terms: {zone: b, aid: true, gas: 5, pause: 30d}}}
script: [{at: 0h, propose: draft, by: isle}]
`
	want := [][2]string{{"zone", "b"}, {"aid", "true"}, {"gas", "5"}, {"pause", "30d"}}
	if got := positions.StartingText(scenarioOf(t, scenario)); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	for _, c := range []struct {
		old, now string
		is       bool
	}{
		{"", "", true}, {"pause: 30d", "pause: 7d", true},
		{", pause: 30d", "", false}, {"zone: b", "zone: a", false}, {"gas: 5", "gas: 6", false},
		{"title: Draft", "title: Ours", false}, {"working: true, ", "", false}, {"by: isle", "by: north", false},
	} {
		s := scenarioOf(t, strings.Replace(scenario, c.old, c.now, 1))
		if got := positions.IsStartingText(s, &s.Plans[0]); got != c.is {
			t.Errorf("with %q for %q: got %v", c.now, c.old, got)
		}
	}
}

// TestWorkbook opens the workbook of a scenario with another reader.
func TestWorkbook(t *testing.T) {
	sheet := positions.Of(scenarioOf(t, file(t, "round.yaml")), nil)
	src, err := sheet.XLSX()
	if err != nil {
		t.Fatal(err)
	}
	book, err := excelize.OpenReader(bytes.NewReader(src))
	if err != nil {
		t.Fatal(err)
	}
	rows, _ := book.GetRows("Positions")
	filled := func(rows [][]string) map[[2]int]string {
		cells := map[[2]int]string{}
		for i, row := range rows {
			for j, cell := range row {
				if cell != "" {
					cells[[2]int{i, j}] = cell
				}
			}
		}
		return cells
	}
	if !reflect.DeepEqual(filled(rows), filled(sheet.Cells())) {
		t.Errorf("got the rows %q", rows)
	}
	var widths []float64
	for _, column := range "ABCDEFG" {
		width, _ := book.GetColWidth("Positions", string(column))
		widths = append(widths, width)
	}
	if panes, _ := book.GetPanes("Positions"); panes.XSplit != 2 || !slices.Equal(widths, []float64{34, 40, 16, 16, 16, 16, 70}) {
		t.Errorf("got the panes %+v and the widths %v", panes, widths)
	}
	lists, _ := book.GetDataValidations("Positions")
	const offered = "accepts,refuses,refuses?,needs,needs?,?"
	if len(lists) != 2 || lists[0].Sqref[0] != 'E' || lists[1].Sqref[0] != 'F' || !strings.Contains(lists[0].Formula1, offered) {
		t.Errorf("got the lists %+v, want %s for both parties", lists, offered)
	}
}

func TestNameOfAScenario(t *testing.T) {
	for name, want := range map[string]string{"nile\n talks": "scenario: nile-talks\ntitle: Nile-talks\n", "": "scenario: positions\ntitle: Positions\n"} {
		sheet, err := sheetOf("Issue,North\nZone,Wide\n")
		if err != nil {
			t.Fatal(err)
		}
		if got, _ := sheet.Scenario(name); !strings.HasPrefix(got, "format: 2\n"+want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
