package partycopies_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/trace"
)

// In these cells, V is a value, R a spelling of "red line", and S a secret word.
var (
	markStays = []string{"V (R: S)", "V (S R)", "V [R, S]", "R: S", "S R: V", "V; R is S", "S is their R", "V S R", "V (R) (R S)", "V (R)", "V; R"}
	// From these, 0.5.0 to 0.7.0 have cut the mark, so that their files no longer show it.
	markIsCut = []string{"V (R) S", "V (R), S", "(R) V S", "V (S) (R)", "V, S (R)", "V - S [R]", "V; S; R", "V. S (R?)"}
)

// redLineSheet returns a sheet in which North and Isle have secrets beside red lines. South has none.
func redLineSheet(seed uint64, rows int, cells []string) string {
	r := rand.New(rand.NewPCG(seed, 88))
	secrets := 0
	cell := func(values ...string) string {
		secrets++
		spelling := oneOf(r, "red line", "red line", "Red Line", "red-line", "redline")
		return `"` + strings.NewReplacer("V", oneOf(r, values...), "R", spelling, "S", fmt.Sprintf("zzq%c", 'a'+secrets%26)).Replace(oneOf(r, cells...)) + `"`
	}
	sheet := "Issue,North (by North),South (by South)," + oneOf(r, "Isle", "Isle (by Isle)") + "\nAid,Now,Later,Now\nTax,Cut,Raise,Cut\n"
	for i := range rows {
		values := [][]string{{"Drones", "The UN", "A joint centre"}, {"10 km", "30 km", "At least 20 km"}}[r.IntN(2)]
		sheet += fmt.Sprintf("Zone %d,%s,%s,%s\n", i, cell(values...), oneOf(r, values[:2]...), cell(values...))
	}
	sheet += "North's red line on zzq,Zzq first,Zzq second,Zzq third\n"
	return sheet + oneOf(r, "Our assessment", "Risk assessment", "Red lines", "Fallback") + ",Zzq by June,Zzq is split,Zzq waits\n"
}

// everyOutput returns what each command writes for a reader, and the notes for the sender of its briefing.
func everyOutput(t *testing.T, s *model.Scenario, reader string) (all map[string]string, notes []string) {
	t.Helper()
	all = map[string]string{}
	for _, o := range []editor.ExportOptions{{Format: "html"}, {Format: "csv"}, {Format: "md", Simulated: true}, {Format: "md"}} {
		o.Reader = reader
		x, err := editor.ExportWithout(t.Context(), s, o)
		if err != nil && o.Simulated && strings.Contains(err.Error(), "cannot be left out") {
			continue
		} else if err != nil {
			t.Fatal(err)
		}
		all[fmt.Sprint(o.Format, only(o.Simulated, " simulated"))], notes = x.Content, x.Notes
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	version, err := (&report.Run{Scenario: s, Report: r}).For(reader)
	if err != nil {
		t.Fatal(err)
	}
	offScale := terse.Filter(r.Record, func(e terms.Entry) bool { return strings.Contains(e.Result.Reason, "must be between") })
	if got, want := version.Report.Moves.Refused, r.Moves.Refused-len(offScale); got != want {
		t.Errorf("the version refuses %d moves, and the run %d", got, want)
	}
	for name, write := range map[string]func(*bytes.Buffer) error{
		"run":  func(b *bytes.Buffer) error { return rowsAndStory(b, *version) },
		"json": func(b *bytes.Buffer) error { return json.NewEncoder(b).Encode(report.JSON([]report.Run{*version})) },
		"view": func(b *bytes.Buffer) error {
			return page.Write(b, "", &page.Run{Run: &trace.Run{Scenario: s, Report: r}, For: reader})
		},
	} {
		var b bytes.Buffer
		if err := write(&b); err != nil {
			t.Fatal(err)
		}
		all[name] = b.String()
	}
	return all, notes
}

func only(is bool, words string) string {
	if is {
		return words
	}
	return ""
}

var saidToBeMissing = regexp.MustCompile(`^(?:Warning: )?“(.+?)” .*(?:does not have these words|is withheld because|is left out)`)

func wantNoSecret(t *testing.T, s *model.Scenario) {
	t.Helper()
	for _, reader := range []string{model.Everyone, "south"} {
		if reader != model.Everyone && s.Charter.Capital(reader) == nil { // 0.4.0 knew no authors
			continue
		}
		outputs, notes := everyOutput(t, s, reader)
		for name, output := range outputs {
			if at := strings.Index(strings.ToLower(output), "zzq"); at >= 0 {
				t.Errorf("%s for %s has a secret: %s", name, reader, output[max(0, at-60):min(len(output), at+60)])
			}
			if name == "csv" && !strings.Contains(output, "Later") {
				t.Errorf("%s for %s lacks a tabled value", name, reader)
			}
		}
		if regexp.MustCompile(`(?i)red.?line`).MatchString(strings.ReplaceAll(outputs["md"], "Isle red line", "")) {
			t.Errorf("the briefing for %s tells of a red line:\n%s", reader, outputs["md"])
		}
		warnings := 0
		for _, note := range notes {
			if m := saidToBeMissing.FindStringSubmatch(note); m != nil {
				warnings++
				if strings.Contains(outputs["md"], m[1]) {
					t.Errorf("for %s, this is false: %s", reader, note)
				}
			}
		}
		if warnings == 0 {
			t.Errorf("for %s, the sender is not told what is withheld because: %q", reader, notes)
		}
	}
}

func TestNoWordBesideARedLineGoesOut(t *testing.T) {
	t.Parallel()
	sheets := depth.Cases(uint64(200))
	if testing.Short() {
		sheets = 5
	}
	for seed := range sheets {
		sheet := redLineSheet(seed, 6, append(markIsCut, markStays...))
		if wantNoSecret(t, importSheet(t, sheet)); t.Failed() {
			t.Fatalf("seed %d:\n%s", seed, sheet)
		}
	}
}

// TestEarlierImportsAreAsSafe opens what each release has made of the sheets beside these files. Two of those
// are from redLineSheet with markStays; the third has columns of remarks.
func TestEarlierImportsAreAsSafe(t *testing.T) {
	t.Parallel()
	files, _ := filepath.Glob("testdata/imported/*.yaml")
	if len(files) == 0 {
		t.Fatal("no files")
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			data, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			wantNoSecret(t, scenarioOf(t, string(data)))
		})
	}
}

func scenarioOf(t *testing.T, file string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("-", []byte(file))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestWhatIsKeptBack(t *testing.T) {
	t.Parallel()
	const file = `scenario: s
capitals: [north, south]
terms:
  aid: {title: Aid, choice: {now: Now, later: Later}}
  x: {TERM}
procedures: {signing: {stages: [{rule: unanimous, window: 5d}]}}
plans: {paper: {terms: {aid: now, x: VALUE}}}
script:
  - {at: 0h, propose: paper, by: north}
  - {at: 1h, by: south, ANSWER}
`
	const (
		consent = "consent: paper"
		remark  = `title: Zone, choice: {near-firm-red-line: "Near (firm red line)", far: Far}`
		row     = "title: Risk assessment, quantity: 0..9000"
	)
	for _, c := range []struct{ name, term, value, answer, reader, has, told string }{
		{"a value", remark, "near-firm-red-line", consent, "south", "Zone && Withheld value 1 && !firm", "“Near (firm red line)” on “Zone” is withheld because"},
		{"its author has it", remark, "near-firm-red-line", consent, "north", "Near (firm red line)", "!withheld because"},
		{"a value that is released", remark + ", withheld: false", "near-firm-red-line", consent, "south", "Near (firm red line)", "!withheld because"},
		{"a word that ends in red", "title: Zone, choice: {a: A shared line, b: Far}", "a", consent, "south", "A shared line", "!withheld because"},
		{"a unit", "title: Zone, quantity: 0..9000, unit: km firm red line", "735", consent, "south", "735 && !firm", "withheld because"},
		{"a wording", `title: Zone, choice: [near, far], wording: {near: "It is near (firm red line)."}`, "near", consent, "south", "!firm", "withheld because"},
		{"a row", row, "735", consent, "south", "Now && !Risk && !735 && Withheld article 1", "“Risk assessment” is left out"},
		{"a row that is released", row + ", withheld: false", "735", consent, "south", "Risk assessment && 735", "!left out"},
		{"a row that a move names", row, "735", "object: paper, citing: [x]", "south", "Withheld article 1 && !Risk", "is left out"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := scenarioOf(t, strings.NewReplacer("TERM", c.term, "VALUE", c.value, "ANSWER", c.answer).Replace(file))
			outputs, notes := everyOutput(t, s, c.reader)
			wantAll(t, outputs["md"], c.has)
			wantAll(t, outputs["run"], c.has)
			wantAll(t, strings.Join(notes, "\n"), c.told)
			version, err := (&report.Run{Scenario: s}).For(c.reader)
			if err != nil {
				t.Fatal(err)
			}
			wantAll(t, report.OutgoingOf(version).String(), c.told)
		})
	}
}

func TestAWarningSaysWhatGoesOut(t *testing.T) {
	t.Parallel()
	for cell, c := range map[string]struct{ has, told string }{
		"10 km (red line)":                         {"10 km && !red line", "!does not have"},
		"Drones (red line); only with Aid: Later":  {"Drones && !red line && !only with", "!Warning"},
		"refuses more than 20 km":                  {"refuses more than 20 km", "has these words"},
		"10 km (red line: would settle for 17 km)": {"!10 km && !17 km", "does not have these words"},
	} {
		x := exportFor(t, "Issue,North (by North),South (by South)\nZone,"+cell+",Far\nAid,Now,Later\n", editor.ExportOptions{Reader: "south"})
		wantAll(t, x.Content, c.has)
		wantAll(t, strings.Join(x.Notes, "\n"), c.told)
	}
}
