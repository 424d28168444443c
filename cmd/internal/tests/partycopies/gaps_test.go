package partycopies_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// inDoubt spells a sheet so that a version must keep much of it back. It changes no meaning, and no order.
var inDoubt = strings.NewReplacer(
	" comma ", ", ", " dash ", " - ", " semicolon ", "; ", " open ", " (", " close", ")",
	"oneword", "fallback", "twowords", "bottom line", "initials", "BATNA", "matter", "assessment")

// cellWord matches the words of the cells of plainSheet.
var cellWord = regexp.MustCompile(`\bqq[a-z]+`)

// plainSheet returns three full papers of which nothing is kept back, and the words of South's own cells.
func plainSheet(seed uint64) (sheet string, ofSouth []string) {
	r := rand.New(rand.NewPCG(seed, 100))
	sheet = "Issue,North (by North),South (by South),Isle (by Isle)\nAid,Now,Later,Now\n"
	for _, row := range "abcd" {
		var values []string
		for _, value := range "abc" {
			form := oneOf(r, "#", "# comma #s", "# dash #s", "# semicolon #s", "# open #s close",
				"# open oneword #z close", "# twowords #z", "# comma initials #z")
			values = append(values, strings.ReplaceAll(form, "#", fmt.Sprintf("qq%c%c", row, value)))
		}
		sheet += fmt.Sprintf("Zone%c%s", row, oneOf(r, "", " water matter"))
		for column := range 3 {
			cell := oneOf(r, values...) + oneOf(r, "", "", "", "", " (red line)", "; red line", " [Red line?]")
			sheet += `,"` + cell + `"`
			if column == 1 {
				ofSouth = append(ofSouth, cellWord.FindAllString(cell, -1)...)
			}
		}
		sheet += "\n"
	}
	return sheet, ofSouth
}

// answerOf returns the answer of analyze.
func answerOf(t *testing.T, s *model.Scenario) (answer string) {
	t.Helper()
	talks, err := briefing.Play(t.Context(), s)
	if err != nil {
		t.Fatal(err)
	}
	summaries, err := talks.Summaries(t.Context(), "")
	if err != nil || len(summaries) != 1 {
		t.Fatalf("got %d answers (%v)", len(summaries), err)
	}
	for _, line := range summaries[0].Lines {
		answer += line.Text + "\n"
	}
	return answer
}

func versionOf(t *testing.T, s *model.Scenario, format string, without ...string) *editor.Exported {
	t.Helper()
	x, err := editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: format, Reader: "south"}, without...)
	if err != nil {
		t.Fatal(err)
	}
	return x
}

func TestHidingChangesNoResult(t *testing.T) {
	t.Parallel()
	sheets := depth.Cases(uint64(150))
	if testing.Short() {
		sheets = 10
	}
	verdict := regexp.MustCompile(`within|outside`)
	for seed := range sheets {
		sheet, ofSouth := plainSheet(seed)
		plain, hidden := importSheet(t, sheet), importSheet(t, inDoubt.Replace(sheet))
		if got, want := answerOf(t, hidden), inDoubt.Replace(answerOf(t, plain)); got != want {
			t.Errorf("the answer is\n%s\nand with plain words\n%s", got, want)
		}
		open, version := versionOf(t, plain, "md"), versionOf(t, hidden, "md", hidden.Charter.Terms[1].Title)
		wantAll(t, open.Content, "!Withheld")
		wantAll(t, version.Content, "Withheld article 1 && !qqa && !not in the text && !ntabled && !ndisclosed")
		got, want := verdict.FindAllString(version.Content, -1), verdict.FindAllString(open.Content, -1)
		if !slices.Equal(got, want) {
			t.Errorf("for South, the papers are %q, and with plain words %q", got, want)
		}
		wantListed(t, version, ofSouth)
		wantListed(t, versionOf(t, hidden, "csv"), ofSouth)
		if t.Failed() {
			t.Fatalf("seed %d:\n%s", seed, inDoubt.Replace(sheet))
		}
	}
}

// wantListed compares the list for the sender with the words that go out.
func wantListed(t *testing.T, x *editor.Exported, own []string) {
	t.Helper()
	listed, sent := cellWord.FindAllString(strings.Join(x.Words, " "), -1), cellWord.FindAllString(x.Content, -1)
	for _, word := range slices.Concat(listed, sent) {
		isListed, isSent := slices.Contains(listed, word), slices.Contains(sent, word)
		isLimit := strings.HasSuffix(word, "z")
		if !slices.Contains(own, word) && (isListed != isSent || isLimit) {
			t.Errorf("%s is listed: %v, and in %s: %v", word, isListed, x.Name, isSent)
		}
	}
	wantAll(t, strings.Join(x.Words, "\n"), "!Withheld")
	for i := 1; i < len(x.Words); i++ {
		if strings.Contains(x.Words[i], "(") && !strings.Contains(x.Words[i-1], "(") {
			t.Errorf("the cells with brackets are not first: %q", x.Words)
		}
	}
}

func TestAVersionShowsItsGaps(t *testing.T) {
	t.Parallel()
	const (
		papers = "Issue,North (by North),South (by South)\nAid,Now,Later\n"
		chair  = "Issue,North,South,Draft (by the mediator)\nAid,Now,Later,Soon\n"
		values = "Article,Value,Draft (by the mediator),North,South\nAid,Now,x,accepts,needs\n,Later,,,\n"
		next   = "\n--\n"
		gap    = "Withheld value 1"
	)
	for _, c := range []struct{ name, sheets, has, answer string }{
		{"a comma", papers + `Covers,"Land, zzq and air (red line)",Air only (red line)`, gap, "No deal exists"},
		{"a place called so", papers + "Zone,To the Red Line at Zzq (red line),None (red line)", gap, "No deal exists"},
		{"the reader's own words", papers + `Covers,"Land, sea (red line)","Land, sea"`, "Land, sea && !Withheld", ""},
		{"the reader only refers to them", papers + `Covers,"Land, zzq (red line)",Same as North`, gap, ""},
		{"a fallback", papers + "Zone,10 km (fallback: zzq),None at all", gap, ""},
		{"a walk-away", papers + "Zone,10 km [walks away at zzq],None at all", gap, ""},
		{"a threshold is no limit", papers + "Seats,A threshold of 5%,None", "A threshold of 5%", ""},
		{"a number", papers + "Zone,At least 735 km - zzq (red line),At most 40 (red line)", gap + " && 40 && !735", "No deal exists"},
		{"a number as a fallback", papers + "Zone,735 km fallback,At most 40 (red line)", gap + " && 40 && !735", ""},
		{"a cell of the mediator", chair + "Zone,Near,Far,Half (zzq) (red line)", gap, ""},
		{"a reference to an assumption", chair + "Zone,Zzq,Far,Same as North", gap, ""},
		{"a reference to nothing", chair + "Zone,,,Same as North", gap, ""},
		{"a reference among numbers", chair + "Zone,735,At most 40 (red line),Same as North", gap + " && !735", ""},
		{"a row without marks", papers + "Risk assessment,Zzq folds,Zzq is split", "Withheld article 1 && !Risk", ""},
		{"a row with marks", values + "Water sources,Shared,x,needs,refuses\n,Local,,,", "Withheld article 1 && !Water", ""},
		{"another", values + "Private property,Shared,x,needs,\n,Local,,,", "Withheld article 1 && !Private property", ""},
		{"a row with a red line", papers + "Water sources,Shared (red line),Local", "Withheld article 1 && !Water", ""},
		{"a plan of the round before", papers + "Zone,Near (zzq) (red line),Far" + next +
			"Issue,Second (by North),South (by South)\nAid,Now,Later\nZone,Half,Far", gap + " && Half", ""},
		{"a mark that is taken back", papers + "Zone,Near (for now) (red line),Far" + next +
			papers + "Zone,Near (for now),Far", "for now && !Withheld", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, _ := rounds(t, strings.Split(c.sheets, next)...)
			wantAll(t, answerOf(t, s), c.answer)
			outputs, _ := everyOutput(t, s, "south")
			for _, name := range []string{"md", "run", "csv"} {
				wantAll(t, outputs[name], c.has+" && !not in the text && !ntabled && !ndisclosed")
			}
			for name, output := range outputs {
				if strings.Contains(strings.ToLower(output), "zzq") {
					t.Errorf("%s has a secret", name)
				}
			}
		})
	}
}

// TestAWithheldArticleStillCounts lets South refuse an amendment of each kind of article.
func TestAWithheldArticleStillCounts(t *testing.T) {
	t.Parallel()
	const file = `scenario: s
capitals: {north: {}, south: {policy: {red_lines: [{x: %s}]}}}
terms: {x: {title: Zzq, %s, withheld: true}}
procedures: {signing: {stages: [{rule: unanimous, window: 5d}]}}
plans: {paper: {terms: {x: %s}}}
script:
  - {at: 0h, propose: paper, by: north}
  - {at: 1min, amend: paper, by: north, set: {x: %s}}
`
	for _, parts := range [][]any{
		{"zzq2", "choice: [zzq1, zzq2]", "zzq1", "zzq2"},
		{`"> 700"`, "quantity: 0..900", "5", "735"},
		{`"> 700d"`, "duration: [5d, 735d]", "5d", "735d"},
		{"true", "flag: true", "false", "true"},
	} {
		s := scenarioOf(t, fmt.Sprintf(file, parts...))
		wantAll(t, versionOf(t, s, "md").Content, "outside && !within")
		outputs, _ := everyOutput(t, s, "south")
		for _, name := range []string{"md", "run", "json"} {
			wantAll(t, strings.ToLower(outputs[name]), "withheld && !untabled && !zzq && !735")
		}
	}
}

func TestASheetWithGapsReturns(t *testing.T) {
	t.Parallel()
	for seed := range uint64(10) {
		sheet, _ := plainSheet(seed)
		sheet = inDoubt.Replace(sheet) + "Troops,735 fallback,At most 40 (red line),30\n"
		before, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Name: "s"})
		if err != nil {
			t.Fatal(err)
		}
		own := versionOf(t, scenarioOf(t, before.Text), "csv").Content
		after, err := editor.ImportFile(t.Context(), "s.csv", []byte(own), editor.ImportOptions{Into: before.Text})
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, own)
		}
		if after.Text != before.Text {
			t.Errorf("seed %d: it changes %q:\n%s", seed, after.Changes, own)
		}
	}
}
