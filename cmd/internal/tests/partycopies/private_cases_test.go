package partycopies_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report"
)

// rounds imports each sheet into the scenario of the one before. It also returns the notes on the last.
func rounds(t *testing.T, sheets ...string) (*model.Scenario, string) {
	t.Helper()
	x := &editor.Imported{}
	for _, sheet := range sheets {
		var err error
		if x, err = editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Name: "s", Into: x.Text}); err != nil {
			t.Fatalf("%v\n%s", err, sheet)
		}
	}
	s, err := scenarios.Parse("-", []byte(x.Text))
	if err != nil {
		t.Fatal(err)
	}
	return s, strings.Join(x.Notes, "\n")
}

// wantAll checks some parts of a text, joined by " && ". One that begins with ! must be missing.
func wantAll(t *testing.T, got, parts string) {
	t.Helper()
	for part := range strings.SplitSeq(parts, " && ") {
		if part, not := strings.CutPrefix(part, "!"); part != "" && strings.Contains(got, part) == not {
			t.Errorf("has %q: %v, in\n%s", part, not, got)
		}
	}
}

func TestWhatASheetGivesAway(t *testing.T) {
	t.Parallel()
	const (
		sameAs   = "Issue,North,South,Isle\nTroops,No more than 7350 (red line),Same as North (red line),At least 9000 (red line)\nMonitors,The UN (in private),Same as North,Joint centre\nAid,Now,Later,Now\n"
		collide  = "Issue,North,South\nPolice,National (red line),Local (red line)\nGas,max 50 (red line),min 60 (red line)\nAid,Now (red line),Now\n"
		next     = "\n--\n"
		twoRows  = "Issue,North,South\nPolice,National,Local\nAid,Now,Later\n"
		estimate = "“At least 15” && “At most 11” && !No limit is recorded"
	)
	for _, c := range []struct{ name, sheets, reader, has, told string }{
		{"a reference", sameAs, "south", "Later && !350 && !private && !Troops", "“Troops” is left out, because “Same as North”"},
		{"the mediator has its value", sameAs, "", "| No more than 7350 | No more than 7350 | && At least 9000 && Red lines collide", ""},
		{"its own bound", sameAs, "north", "Needs “No more than 7350” && in private && !9000 && !9,000", "!left out"},
		{"a reference in the next round", twoRows + next + "Issue,North,South\nPolice,Secret,Same as North\n", "south", "Later && !Secret", "left out"},
		{"own words in the next round", sameAs + next + "Issue,North,South,Isle\nTroops,7000,5000,9000\nMonitors,The UN,Drones,Drones\n", "south", "5000 && Drones && !350", "!left out"},
		{"a plan that refers", "Issue,North,South (by South),Isle\nAid,Secret,Same as North,Now\nTax,Cut,Raise,Cut\n", "isle", "Raise && !Secret", "was only partly read"},
		{"a red line that another holds", "Issue,North,South (by South),South red line\nAid,Never,Now,Never\n", "south", "Now && !Refuses", ""},
		{"words after a number", "Issue,North,South\nZone,40,min 60 says their general (red line)\n", "north", "40 && !general", ""},
		{"a row of remarks", twoRows + "Mediator's comments,Will fold,Split\n", "north", "National && !fold", "it has remarks"},
		{"remarks beside plans", "Party,Aid,Our assessment\nNorth (by North),Now,Will fold\nSouth (by South),Later,Split\n", "south", "Now && !fold && !Split", ""},
		{"a row that may be remarks", "Party,Aid,Likely outcome\nNorth (by North),Now,Will fold\nSouth (by South),Later,Split\n", "south", "Now && !fold && !Split", "may contain your private notes"},
		{"the mediator keeps it", twoRows + "Private property,Kept (red line),Shared (red line)\n", "", "Red lines collide on one", ""},
		{"an issue with such a word", twoRows + "Internal security,Army,Guards\n", "north", "Army", "!remarks"},
		{"under Party", "Party,Issue,Position\nNorth,Tax,Cut\nCoordination Framework,Tax,Raise\nPrivate sector,Tax,Keep\n", "private-sector", "Keep && !Raise", ""},
		{"a name with a red line", "Issue,North,Alternative für Deutschland\nTax,Cut (red line),Raise (red line)\n", "", "Red lines collide on one", ""},
		{"a name beside its red lines", "Issue,North,Private sector,Private sector red line\nTax,Cut (red line),Raise,Raise\n", "", "Red lines collide on one", ""},
		{"a new title", "Talks of 6 May\n" + twoRows + next + "Talks of 22 May\n" + twoRows, "north", "22 May && !6 May", ""},
		{"a new title ends the old date", "Talks\nAs of 6 May 2020\n" + twoRows + next + "Second round\n" + twoRows, "north", "Second round && !6 May", ""},
		{"no title", "Talks of 6 May\n" + twoRows + next + "Issue,North\nAid,Soon\n", "north", "6 May", "“Talks of 6 May” was kept"},
		{"red lines given up", collide + next + "Issue,North,South\nPolice,Mixed,Mixed\nGas,55,55\nAid,Now,Now\n", "", "No two red lines collide", ""},
		{"an unchanged cell keeps its need", collide + next + "Issue,North,South\nPolice,Mixed,Mixed\nGas,55,55\nAid,Now,Now\n", "north", "Needs “Now” && !National && !Refuses", ""},
		{"an unread column, long", "Issue,Party,Position,Our estimate\nFee,North,30,At least 15\nFee,South,9,At most 11\n", "", estimate, ""},
		{"an unread column, parties", "Party,Fee,BATNA\nNorth,30,At least 15\nSouth,9,At most 11\n", "", estimate, ""},
		{"an unread column, issues", "Issue,North,South,Range\nFee,30,9,At least 15\nTax,3,4,At most 11\n", "", estimate, ""},
		{"an unread column, values", "Article,Value,A (by North),B (by South),North,South,Notes\nFee,High,x,,,,At least 15\nFee,Low,,x,,,At most 11\n", "", estimate, ""},
		{"no party gets it", "Issue,Party,Position,Our estimate\nFee,North,30,At least 15\nFee,South,9,At most 11\n", "north", "30 && !15", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, notes := rounds(t, strings.Split(c.sheets, next)...)
			x, err := editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: "md", Reader: c.reader})
			if err != nil {
				t.Fatal(err)
			}
			wantAll(t, x.Content, c.has)
			wantAll(t, notes+strings.Join(x.Notes, "\n"), c.told)
		})
	}
	s, _ := rounds(t, sameAs)
	version, err := (&report.Run{Scenario: s}).For("south")
	if err != nil || len(report.OwnPosition(version)) != 1 {
		t.Fatalf("the version of a run has more than South's own cell (%v)", err)
	}
	wantAll(t, report.OutgoingOf(version).String(), "“Monitors” is left out && They are on “Aid”.")
}

func TestRowsThatGoOut(t *testing.T) {
	t.Parallel()
	s, _ := rounds(t, "Issue,North (by North),South\n1. Aid,Now,Later\n2. Mood,Will fold,Split (red line)\nTax,,Cut\nZone,,\n")
	for _, format := range []string{"md", "csv"} {
		o := editor.ExportOptions{Format: format, Reader: "south"}
		all, err := editor.ExportWithout(t.Context(), s, o)
		if err != nil || !slices.Contains(all.Rows, "2. Mood") || slices.Contains(all.Rows, "Tax") != strings.Contains(all.Content, "Tax") {
			t.Fatalf("got %+v (%v)", all, err)
		}
		for _, name := range []string{"2. Mood", "mood", "2"} {
			x, err := editor.ExportWithout(t.Context(), s, o, name)
			if err != nil {
				t.Fatal(err)
			}
			wantAll(t, x.Content+strings.Join(x.Rows, " "), "Now && !Mood && !fold && !Split")
		}
	}
	s.Script = append(s.Script, s.Script[0])
	cited := *s.Script[0].Move
	cited.Verb, cited.Citing = "object", []string{"aid"}
	s.Script[len(s.Script)-1].Move, s.Script[len(s.Script)-1].By = &cited, []string{"south"}
	for row, want := range map[string]string{"Moood": "unknown row", "Aid": "a move", "Mood": "simulated votes"} {
		_, err := editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: "md", Reader: "south", Simulated: true}, row)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("without %s: got %v, want %q", row, err, want)
		}
	}
}

func TestAPartysBriefingHasNoIDOfWhatHasATitle(t *testing.T) {
	s, err := scenarios.Parse("-", []byte(`format: 2
capitals: [north, south]
terms: {aid: {flag: true}, zzq-term: {flag: true, title: Corridor}}
procedure: {rule: unanimous, window: 5d}
plans:
  draft: {terms: {aid: true}, requires: [{plan: zzq-plan, is: adopted}]}
  zzq-plan: {title: Reserve}
script:
  - {at: 0h, propose: draft, by: north}
  - {at: 1h, amend: draft, drop: zzq-term, by: north}
  - {at: 2h, consent: draft, by: south}
`))
	if err != nil {
		t.Fatal(err)
	}
	x, err := editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: "md", Reader: "south"})
	if err != nil {
		t.Fatal(err)
	}
	wantAll(t, x.Content, "Undisclosed plan 1 && Corridor && !zzq")
}
