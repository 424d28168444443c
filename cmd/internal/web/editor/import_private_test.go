package editor_test

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func oneOf(r *rand.Rand, all ...string) string { return all[r.IntN(len(all))] }

// randomPrivateLabel returns a label that calls a plan private, with its brackets or its dash.
func randomPrivateLabel(r *rand.Rand) string {
	word := oneOf(r, "private", "confidential", "internal", "not proposed", "not yet proposed", "internal use")
	label := fmt.Sprintf(oneOf(r, "%s", "%s", "%s draft", "draft %s", "%s, draft", "Draft, %s"), word)
	label = oneOf(r, label, strings.ToUpper(label))
	if word != "internal" && r.IntN(2) == 0 {
		label = fmt.Sprintf(oneOf(r, "strictly %s", "still %s", "%s, do not share", "v2: %s", "%s for now", "%s only"), label)
		return fmt.Sprintf(oneOf(r, " (%s)", " [%s]", "（%s）", " - %s", " – %s", "—%s"), label)
	}
	return fmt.Sprintf(oneOf(r, " (%s)", "(%s)", " [%s]", " { %s }", " <%s>", "（%s）", "【%s】", " - %s", " – %s", "—%s", "-%s"), label)
}

// sheetWithPlan returns a sheet in which only the plan with some heading has the value "Drones only".
func sheetWithPlan(layout, heading string) string {
	rows := map[string][][]string{
		"values": {{"Term", "Value", "Offer (by South)", heading, "North", "South"},
			{"Monitors", "The UN", "x", "", "refuses", ""}, {"", "Drones only", "", "x", "", ""}},
		"issues":  {{"Issue", "North", "South", "Offer (by South)", heading}, {"Monitors", "Locals", "The UN", "The UN", "Drones only"}},
		"parties": {{"Party", "Monitors"}, {"North", "Locals"}, {"South", "The UN"}, {"Offer (by South)", "The UN"}, {heading, "Drones only"}},
		"long": {{"Party", "Issue", "Position"}, {"North", "Monitors", "Locals"}, {"South", "Monitors", "The UN"},
			{"Offer (by South)", "Monitors", "The UN"}, {heading, "Monitors", "Drones only"}},
	}
	var b strings.Builder
	_ = csv.NewWriter(&b).WriteAll(rows[layout]) // a Builder cannot fail
	return b.String()
}

func mustImport(t *testing.T, sheet, into string) *editor.Imported {
	t.Helper()
	x, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Name: "sheet", Into: into})
	if err != nil {
		t.Fatalf("%v\n%s", err, sheet)
	}
	return x
}

// showsPlan reports whether a party's copy has the plan of [sheetWithPlan].
func showsPlan(t *testing.T, text, reader string) bool {
	t.Helper()
	content := export(t, text, "md", reader).Content
	return strings.Contains(content, "Drones only") || strings.Contains(content, "Second try")
}

func TestPrivateLabelKeepsAPlanPrivate(t *testing.T) {
	for _, seed := range depth.Seeds(uint64(200), 139) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			layout, title, label := oneOf(r, "values", "issues", "parties", "long"), oneOf(r, "Second try", "Plan B"), randomPrivateLabel(r)
			author := oneOf(r, "", "", " (by North)", " (by the mediator)", " (assumed for North)")
			sheet := sheetWithPlan(layout, title+oneOf(r, label+author, author+label))
			into := ""
			if earlier := oneOf(r, "", "", " (by North)", " (by the mediator)", " (assumed for North)"); earlier != "" {
				into = mustImport(t, sheetWithPlan(layout, title+earlier), "").Text
			}
			_, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Into: into})
			mayNameParty := author == "" && !regexp.MustCompile(`(?i)plan|draft|proposed`).MatchString(title+label)
			if mayNameParty && err != nil && strings.Contains(err.Error(), "write (private draft) instead") {
				sheet = sheetWithPlan(layout, title+" (private draft)")
			}
			x := mustImport(t, sheet, into)
			if showsPlan(t, x.Text, "north") || showsPlan(t, x.Text, "south") {
				t.Errorf("a party sees the plan of\n%s\n%s", sheet, x.Text)
			}
			if !strings.Contains(strings.Join(x.Notes, "\n"), "“"+title+"” is kept private") {
				t.Errorf("the import does not say that the plan is private: %q\n%s", x.Notes, sheet)
			}
			if again := mustImport(t, sheet, x.Text).Text; again != x.Text {
				t.Errorf("a second import changes %q\n%s", linesOnlyIn(again, x.Text), sheet)
			}
		})
	}
}

func TestPrivatePhraseInTitleCountsWithoutAProposer(t *testing.T) {
	for _, seed := range depth.Seeds(uint64(40)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			phrase := oneOf(r, "Private", "CONFIDENTIAL", "For internal use", "not proposed", "Not yet proposed")
			title := fmt.Sprintf(oneOf(r, "%s draft", "%s: Plan B", "%s - Plan B", "Plan B, %s", "Plan B %s", "Our %s plan"), phrase)
			layout := oneOf(r, "values", "issues", "parties", "long")
			proposed := mustImport(t, sheetWithPlan(layout, title+oneOf(r, " (by North)", " (by the mediator)")), "").Text
			if !showsPlan(t, proposed, "south") {
				t.Errorf("South does not see the proposed plan in\n%s", proposed)
			}
			x := mustImport(t, sheetWithPlan(layout, title), oneOf(r, "", proposed))
			if showsPlan(t, x.Text, "south") || !strings.Contains(fmt.Sprint(x.Notes), "is kept private") {
				t.Errorf("%s is not kept private: %q\n%s", title, x.Notes, x.Text)
			}
			for _, text := range []string{proposed, x.Text} {
				sheet := export(t, text, "csv", "").Content
				if got := mustImport(t, sheet, text).Text; got != text {
					t.Errorf("the scenario changes by %q\n%s", linesOnlyIn(got, text), sheet)
				}
			}
		})
	}
}

func TestWhichHeadingsArePrivate(t *testing.T) {
	for heading, isPrivate := range map[string]bool{
		"Second try (private)":                 true,
		"(private)":                            true,
		"[Confidential] Plan B":                true,
		"Plan B (internal) v2":                 true,
		"Plan B (by North, private)":           true,
		"Plan B (private; by North)":           true,
		"Plan B (draft - not proposed)":        true,
		"Offer (private)":                      true,
		"Plan B (internal borders) (by North)": false,
		"Plan B - private sector":              true,
		"Plan B (by North, very private)":      true,
		"Plan B (by North in private)":         true,
		"B (private (v2)) (by North)":          true,
		"B (by North) private (v2)":            true,
		"Private B (assumed for South)":        true,
		"private_draft":                        true,
		"Confidential":                         true,
		"Re-let private land (by North)":       false,
		"Confidentiality plan (by North)":      false,
		"Internal borders (by North)":          false,
		"Plan B - non-confidential (by North)": false,
		"Plan B (draft) (by North)":            false,
		"Plan B (public-private) (by North)":   false,
		"“Plan B (internal)” (by North)":       false,
	} {
		if text := mustImport(t, sheetWithPlan("values", heading), "").Text; showsPlan(t, text, "south") == isPrivate {
			t.Errorf("%s: want private %v, got\n%s", heading, isPrivate, text)
		}
	}
}

// TestPrivateLabelInTitle checks both ways to read a title that ends in a label. An exported heading keeps the plan
// as it is. The bare heading makes it private, which repairs a scenario that an earlier release imported.
func TestPrivateLabelInTitle(t *testing.T) {
	for _, seed := range depth.Seeds(uint64(100)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			title := "Plan B" + randomPrivateLabel(r)
			author := oneOf(r, "", " (by North)", " (assumed for North)", " (working text)")
			text := mustImport(t, sheetWithPlan("values", "Plan B"+author), "").Text
			text = strings.Replace(text, "title: Plan B", "title: "+scenarios.WriteText(title), 1)
			sheet := export(t, text, "csv", "").Content
			if got := mustImport(t, sheet, text).Text; got != text {
				t.Errorf("the scenario changes by %q\n%s", linesOnlyIn(got, text), sheet)
			}
			if got := export(t, mustImport(t, sheet, "").Text, "csv", "").Content; got != sheet {
				t.Errorf("the sheet changes from\n%s\nto\n%s", sheet, got)
			}
			if got := mustImport(t, sheetWithPlan("values", title+author), text).Text; showsPlan(t, got, "south") {
				t.Errorf("South sees %s in\n%s", title, got)
			}
		})
	}
}

func TestPrivateLabelElsewhere(t *testing.T) {
	for sheet, want := range map[string]string{
		"Term,Value,Draft,North (confidential)\nZone,Wide,x,20\n,Narrow,,5\n":                        "D, “North (confidential)”: a party",
		"Party,Zone\nPrivate sector,Wide\nSouth,Narrow\n":                                            "A2, “Private sector”: a party",
		"Party,Zone\nFirms (private sector),Wide\nSouth,Narrow\n":                                    "A2, “Firms (private sector)”: a party",
		"Term,Value,Private drafts,,Parties,\n,,A,B,North,South\nZone,Wide,x,,needs,\n,Low,,x,,\n":   "D, “B”: a private draft",
		"Issue,North (by North) (private),South\nZone,Wide,Narrow\n":                                 "B, “North (by North) (private)”: a party, and its assumed",
		"Issue,North,South,Assessment (internal)\nZone,Wide,Narrow,Hard\n":                           "D, “Assessment (internal)”: not read",
		"Term,Value,Drafts (private),,Parties,\n,,A,B,North,South\nZone,Wide,x,,needs,\n,Low,,x,,\n": "D, “B”: a private draft",
	} {
		got := mustImport(t, sheet, "").Columns
		if !slices.ContainsFunc(got, func(column string) bool { return strings.HasPrefix(column, want) }) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestPlanWithoutAProposerIsPrivate(t *testing.T) {
	for _, layout := range []string{"values", "issues", "parties", "long"} {
		for _, heading := range []string{"Plan B", "Second draft", "Plan B (by Friday)"} {
			x := mustImport(t, sheetWithPlan(layout, heading), "")
			if showsPlan(t, x.Text, "north") || showsPlan(t, x.Text, "south") {
				t.Errorf("%s: a party sees %s in\n%s", layout, heading, x.Text)
			}
			if layout == "values" && !strings.Contains(fmt.Sprint(x.Notes), "write (by the mediator) or (by PARTY)") {
				t.Errorf("%s: the import does not say how to propose it: %q", heading, x.Notes)
			}
		}
	}
	for _, heading := range []string{"My idea", "South walk-away"} {
		x := mustImport(t, "Term,Value,Draft (by the mediator),North,South,"+heading+"\nZone,0 to 90 km,40,max 60,min 5,17\n", "")
		if content := export(t, x.Text, "md", "north").Content; strings.Contains(content, "17 km") || !strings.Contains(content, "40 km") {
			t.Errorf("%s: North reads\n%s", heading, content)
		}
	}
}

func TestUnlabelledColumnOfAProposedPlan(t *testing.T) {
	for _, layout := range []string{"values", "issues", "parties", "long"} {
		proposed := mustImport(t, sheetWithPlan(layout, "Plan B (by North)"), "").Text
		sheet := sheetWithPlan(layout, "Plan B")
		if got := mustImport(t, sheet, proposed).Text; got != proposed {
			t.Errorf("%s: the same values change %q", layout, linesOnlyIn(got, proposed))
		}
		changed := strings.Replace(sheet, "Drones only", "Satellites", 1)
		options := editor.ImportOptions{Into: proposed}
		if layout == "values" {
			options.Same = []string{"=Satellites"}
		}
		_, err := editor.ImportFile(t.Context(), "s.csv", []byte(changed), options)
		if err == nil || !strings.Contains(err.Error(), "write the heading “Plan B (by North)”") {
			t.Errorf("%s: other values give %v", layout, err)
		}
	}
}

func TestUnlabelledColumnRenamesNoProposedPlan(t *testing.T) {
	for _, by := range []string{" (by North)", " (by the mediator)"} {
		proposed := mustImport(t, sheetWithPlan("values", "Plan B"+by), "").Text
		for _, heading := range []string{"South walk-away", "My idea"} {
			x := mustImport(t, sheetWithPlan("values", heading), proposed)
			if x.Text != proposed || !strings.Contains(fmt.Sprint(x.Notes), "“Plan B” keeps its title") {
				t.Errorf("%s changes %q, with the notes %q", heading, linesOnlyIn(x.Text, proposed), x.Notes)
			}
		}
		if got := mustImport(t, sheetWithPlan("values", "New name"+by), proposed).Text; !slices.Equal(linesOnlyIn(got, proposed), []string{"    title: New name"}) {
			t.Errorf("a heading with a proposer changes %q", linesOnlyIn(got, proposed))
		}
	}
}

func TestImportedBoundSurvivesFinerSteps(t *testing.T) {
	for cell, want := range map[string]string{
		"max 10": `"> 10"`, "max 15": `"> 15"`, "min 20": `"< 20"`, "refuses more than 10": `"> 10"`, "refuses >= 20": `">= 20"`,
	} {
		const head = "Term,Value,Draft (by the mediator),"
		text := mustImport(t, head+"North,South\nBuffer,0 to 30 km by 10,30,"+cell+",max 12\n", "").Text
		if got := mustImport(t, export(t, text, "csv", "").Content, text).Text; got != text {
			t.Errorf("%s: its own sheet changes %q", cell, linesOnlyIn(got, text))
		}
		text = mustImport(t, head+"South\nBuffer,0 to 30 km by 1,15,min 15\n", text).Text
		if north, _, _ := strings.Cut(text, "  south:"); !strings.Contains(north, "{buffer: "+want+"}") {
			t.Errorf("%s: want %s in\n%s", cell, want, text)
		}
	}
}
