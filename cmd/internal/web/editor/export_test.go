package editor_test

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func export(t *testing.T, text, format, reader string) *editor.Exported {
	t.Helper()
	x, err := exportOf(t, text, format, reader)
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return x
}

func TestWordingIsPrinted(t *testing.T) {
	text := strings.NewReplacer("title: The zone}", "title: The zone, wording: {small: A narrow strip stays empty., large: A wide one does.}}", "title: Its size}", `title: Its size, wording: "At most {value} guard it."}`,
		"script:", "  y: {based_on: x, terms: {zone: large}}\nscript:", "consent: x", "abstain: x").Replace(talks)
	mustHave(t, "wording", export(t, text, "md", "").Content, `\[A narrow strip stays empty.\]`, `\[A wide one does.\]`, "| Its size | At most 500 guard it. |")
}

func TestExportsKeepText(t *testing.T) {
	const markup = `=1+1 </style><img src=x> *a* [b](c) | \`
	text := strings.NewReplacer("title: The zone", "title: '"+markup+"'", "scenario: talks", "scenario: talks\ntitle: '"+markup+"'\nbasis: '"+markup+"'",
		"[none, small, large]", "{none: '@a', small: '-2+3', large: '"+markup+"'}", "policy: {}", "name: '"+markup+"', brief: '"+markup+"', policy: {red_lines: [{zone: small}]}", "x: {terms", "x: {title: '+"+markup+"', terms").Replace(talks)
	for _, reader := range []string{"", "b"} {
		if got := export(t, text, "html", reader).Content; strings.Contains(got, "<img") || strings.Count(got, "</style>") != 2 || !strings.Contains(got, "&lt;img src=x&gt;") {
			t.Errorf("markup in\n%s", got)
		}
		if got := export(t, text, "md", reader).Content; regexp.MustCompile(`[^\\](<img|\*a\*|\[b)`).MatchString(got) || !strings.Contains(got, `\[b\](c) \| \\`) {
			t.Errorf("markup in\n%s", got)
		}
		content, marked := strings.CutPrefix(export(t, text, "csv", reader).Content, "\ufeff")
		rows, err := csv.NewReader(strings.NewReader(content)).ReadAll()
		for _, row := range rows {
			for _, cell := range row {
				if strings.IndexAny(cell, "=+-@") == 0 || !marked {
					t.Errorf("the cell %q is a formula, or the file has no byte order mark", cell)
				}
			}
		}
		if err != nil || reimport(t, content, text) != text {
			t.Errorf("the sheet does not come back as it went (%v)\n%s", err, content)
		}
	}
}

func reimport(t *testing.T, sheet, into string) string {
	t.Helper()
	x, err := editor.ImportFile(t.Context(), "sheet.csv", []byte(sheet), editor.ImportOptions{Name: "sheet", Into: into})
	if err != nil {
		t.Fatalf("%v\n%s", err, sheet)
	}
	return x.Text
}

// TestSheetReturns exports each scenario of the library. Back in its scenario, the sheet changes
// nothing. As a new scenario, it gives the same sheet.
func TestSheetReturns(t *testing.T) {
	for _, id := range scenarios.All() {
		text := library(t, id)
		x, err := exportOf(t, text, "csv", "")
		if err != nil {
			continue // it has no terms
		}
		if got := reimport(t, x.Content, text); got != text {
			t.Errorf("%s changes by %q", id, linesOnlyIn(got, text))
		}
		const stepless = "security-council-vote" // its range of 1 to 6 ships gets a step, and then a row for each number
		if got := export(t, reimport(t, x.Content, ""), "csv", "").Content; got != x.Content && id != stepless {
			t.Errorf("%s: the sheet changes from\n%s\nto\n%s", id, x.Content, got)
		}
		for _, reader := range []string{"", model.Everyone} {
			export(t, text, "html", reader)
		}
	}
}

// TestSheetWithSingleValuesReturns exports scenarios whose terms have only the values that one or two plans give them.
func TestSheetWithSingleValuesReturns(t *testing.T) {
	values := []string{"European", `"air, sea, energy"`, "true", "false", "500", "2.5", "30d", "20 km", "50%", "2025-2026", "10 to 20 km",
		"1-2 weeks", "30 to 10", "at least 5", "Total", "none", "[north, south]"}
	for _, seed := range depth.Seeds(uint64(200)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			settings := []string{"monitors: " + oneOf(r, "UN", "OSCE")}
			for _, title := range []string{"scope", "1. Zone", "1. Period"}[:1+r.IntN(3)] {
				settings = append(settings, title+": "+oneOf(r, values...))
			}
			text := "format: 2\nscenario: s\ncapitals: [north, south]\nprocedure: {rule: unanimous, window: 5d}\nplans:\n" +
				"  truce: {terms: {" + strings.Join(settings, ", ") + "}}\n" + oneOf(r, "", "  other: {terms: {monitors: EU, 1. Aid: food}}\n") +
				"script:\n  - {at: day 1, propose: truce, by: north}\n"
			for _, reader := range []string{"", "south"} {
				sheet := export(t, text, "csv", reader).Content
				if got := reimport(t, sheet, text); got != text {
					t.Errorf("the scenario changes by %q\n%s", linesOnlyIn(got, text), sheet)
				}
				imported := reimport(t, sheet, "")
				if got := export(t, imported, "csv", "").Content; reader == "" && got != sheet {
					t.Errorf("the sheet changes from\n%s\nto\n%s", sheet, got)
				}
			}
		})
	}
}

// TestSheetChangesItsScenario checks that changed cells arrive, and that all else is kept.
func TestSheetChangesItsScenario(t *testing.T) {
	text := strait(t)
	x := export(t, text, "csv", "")
	mustHave(t, "notes", x.Notes[0], "cannot represent constraints between terms")
	rows := strings.Split(strings.NewReplacer(",grain,,30,12,18", ",grain,,30,refuses 12,19\n,fish,,,,needs", ",360 days,x,needs 24", ",400 days,,24\n,360 days,x,24", "60,50,55", "60,,54").Replace(x.Content), "\n")
	rows[0] += ",Isle,Second"
	rows[1] += ",refuses,x"
	got := reimport(t, strings.Join(rows, "\n"), text)
	s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(got)))
	if err != nil {
		t.Fatal(err)
	}
	mustHave(t, "the file", got, `{observers: harbour, patrols: ">= 4"}`, "# open ports need somebody who watches", "lasts: length", "[90d, 180d, 400d, 360d]", "grain: 19", "{ports: grain}", "{length: 180d}", "harbour, isle]")
	wantParts(t, "a plan without an author", got, "!propose: second")
	if a := policy.Assess(s, "south", s.Plans[0].Draft.Terms); a.WalkAway.String() != "54" || len(a.Needs) != 1 || s.Parties[0].WalkAway != nil || len(policy.Assess(s, "isle", s.Plan("second").Draft.Terms).RedLines) != 1 {
		t.Errorf("South: %+v\n%s", a, got)
	}
}

func TestOpen(t *testing.T) {
	e := newEngine()
	open := func(name, content string) object {
		return ask(t, e, "open", object{"text": strait(t), "name": name, "bytes": []byte(content)})
	}
	if got := open("a.txt", "scenario: a\r\ntitle: Zürich\r\n"); got["text"] != "scenario: a\ntitle: Zürich\n" || got["sheet"] != nil {
		t.Errorf("a scenario from Windows: %v", got)
	}
	for _, nameless := range []string{
		"format: 2\ncapitals: [a, b, c]\nscript:\n  - {at: day 1, propose: aid, by: a}\n",
		`{"format": 2, "capitals": ["a", "b"], "script": [{"at": "day 1", "propose": "aid", "by": "a"}]}`,
		"format: 2\ncapitals: [a, b]\nscript: [{at: day 1, propose: aid, by: nobody}]\n",
		scenarios.Starter,
	} {
		for _, name := range []string{"", "a.txt"} {
			if got := open(name, nameless); got["text"] != nameless || got["sheet"] != nil {
				t.Errorf("%q does not open as a scenario: %v", nameless, got)
			}
		}
	}
	if got := open("", "Article\tValue\tDraft\tNorth\nTruce\tyes\tx\trefuses\n"); got["sheet"] != true || got["merged"] != nil || len(got["columns"].([]any)) != 4 {
		t.Errorf("pasted cells: %v", got)
	}
	if got := open("strait.csv", export(t, strait(t), "csv", "").Content); got["merged"] != strait(t) {
		t.Errorf("the sheet of the open file: %v", got)
	}
	if got := open("a.csv", "Article,Value,Draft,North\nTruce,yes,x,never\n"); !strings.HasPrefix(got["mistakes"].([]any)[0].(string), "D2: ") {
		t.Errorf("a wrong cell: %v", got)
	}
}

func TestValuesAsLines(t *testing.T) {
	for typed, want := range map[string]string{
		"1,000 prisoners\n2,000 prisoners":                          "Read as two values: “1,000 prisoners” and “2,000 prisoners”.",
		"Crimea, Luhansk and Donetsk are recognised\n\ntalks start": "Read as two values: “Crimea, Luhansk and Donetsk are recognised” and “talks start”.",
		"ООН\nОБСЄ\nніхто":                                          "Read as three values: “ООН”, “ОБСЄ” and “ніхто”.",
		"ООН, ОБСЄ або ніхто":                                       "Expected at least two values, one per line",
		"1,000 or 2,000 prisoners":                                  "Expected at least two values, one per line",
		"$50 to $100 billion":                                       "Read as a number: 50 to 100 billion $.",
		"30\n60\n90 days":                                           "Read as three durations: “30 days”, “60 days” and “90 days”.",
		"Yes\nNo":                                                   "Read as two values: “yes” and “no”.",
	} {
		if got := ask(t, newEngine(), "values", object{"lines": strings.Split(typed, "\n")})["says"].(string); !strings.HasPrefix(got, want) {
			t.Errorf("%q: got %q, want %q", typed, got, want)
		}
	}
}

func TestASheetHasOrNamesEachPartysLimits(t *testing.T) {
	for _, seed := range depth.Seeds(uint64(30)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			text, hasLimits := "format: 2\ncapitals:\n", map[string]bool{}
			for _, name := range []string{"Avel", "Borin", "Cestra", "Mediator"} {
				limits := oneOf(r, "policy: {red_lines: [{zone: wide}]}", "policy: {needs: [{zone: narrow}]}",
					"policy: {unsure: {needs: [{zone: narrow}]}}", "scores: {zone: {wide: 20}}", "policy: {}", "")
				text += fmt.Sprintf("  %s: {%s}\n", strings.ToLower(name), limits)
				hasLimits[name] = strings.Contains(limits, "zone")
			}
			text += "terms: {zone: {choice: [narrow, wide]" + oneOf(r, "", ", reserved_to: avel") + "}}\n"
			procedure := oneOf(r, "", "procedure: {rule: unanimous, members: [avel, borin], window: 5d}\n")
			text += procedure + oneOf(r, "", "plans: {truce: {terms: {zone: wide}}}\n")
			x := export(t, text, "csv", "")
			back, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(mustImport(t, x.Content, "").Text)))
			if err != nil {
				t.Fatal(err)
			}
			returns := map[string]bool{}
			for _, p := range back.Parties {
				returns[back.Charter.Name(p.Capital)] = p.Scores != nil || p.Policy != nil && len(p.Policy.RedLines)+len(p.Policy.Needs) > 0
			}
			isWhole := true
			for name, has := range hasLimits {
				isLost := has && !returns[name]
				isWhole = isWhole && !isLost
				if isLost && procedure == "" || isLost != strings.Contains(x.Holds, name) {
					t.Errorf("the limits of %s are lost: %v. %s\n%s\n%s", name, isLost, x.Holds, text, x.Content)
				}
			}
			if isWhole != strings.Contains(x.Holds, "every party") {
				t.Errorf("%s\n%s", x.Holds, text)
			}
			if got := mustImport(t, x.Content, text).Text; got != text {
				t.Errorf("its own sheet changes the scenario by %q", linesOnlyIn(got, text))
			}
			const next = "Term,Value,Offer (by Avel),Avel,Borin,Cestra,Mediator,Dorn\nzone,narrow,x,refuses,,,,needs\n"
			got := export(t, mustImport(t, next, text).Text, "csv", "").Content
			mustHave(t, "the next round", got, "Offer (by Avel)", "Dorn", "x,refuses")
		})
	}
}
