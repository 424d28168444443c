package editor_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
)

const limitsInWords = `As of 13 February 2020
Issue,North position,North fallback,North red line,South position,South fallback,South red line
Gas,40%,50%,No more than 50%,75%,60%,At least 60%
Police,National,,No separate force,Separate force,Regional command,
Flow,31 bcm,,37 bcm,40 bcm,,
Courts,,,,,,No foreign judges
`

func scenarioOf(t *testing.T, sheet string) string {
	t.Helper()
	x, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Name: "s"})
	if err != nil {
		t.Fatal(err)
	}
	return x.Text
}

func TestLimitsInWordsInTheSecondRound(t *testing.T) {
	t.Parallel()
	first := scenarioOf(t, limitsInWords)
	edited := func(edits ...string) string { return strings.NewReplacer(edits...).Replace(limitsInWords) }
	for _, sheet := range []string{limitsInWords, export(t, first, "csv", "").Content, "Issue,North,South\nGas,40%,75%\nPolice,National,Separate force\n"} {
		if x, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Into: first}); err != nil || x.Text != first {
			t.Errorf("it changes its scenario: %v %+v\n%s", err, x, sheet)
		}
	}
	for _, c := range [][]string{
		{edited("No more than 50%", "No more than 62.5%"), `{gas: "> 62.5"}`, `{gas: "< 60"}`, "North takes up to 62.5", "no longer blocks", "!South takes"},
		{edited("No more than 50%", ""), `!"> 50"`, `{gas: "< 60"}`},
		{edited("75%,60%", "75%,65%"), "{gas: 65}", "!{gas: 60}"},
		{edited("75%,60%,At least 60%", "150%,,At least 120%"), `{gas: "< 120"}`, `{gas: "> 50"}`, "gas: 150"},
		{edited("No separate force", "No army"), "words: No army", "“No army” (was “No separate force”)", "words: 37 bcm"},
		{edited("No separate force", "", "No foreign judges", "", "37 bcm", ""), "!unread:", "none (was “No foreign judges”)"},
		{edited("No separate force", "", "37 bcm", ""), "!words: No separate force", "!words: 37 bcm", "words: No foreign judges"},
		{edited("37 bcm", "at most 37 bcm"), `{flow: "> 37"}`, "!words: 37 bcm", "“Flow” is now a number"},
		{edited("37 bcm", "at most 37 bcm", "40 bcm", "45 bcm"), "from “40 bcm” to “45 bcm”", "!from “31 bcm”"},
		{edited("40%,50%,No more than 50%", "Equal shares,,No more than 50%"), "words: No more than 50%", "words: At least 60%", "!quantity"},
		{edited("13 February", "20 February"), "as_of: 20 February 2020", "20 February 2020 (was 13 February 2020)"},
		{edited("As of", "Talks as of", "13 February", "20 February"), "title: Talks as of 20 February 2020", "!as_of"},
	} {
		wantParts(t, c[0], importAll(t, "s.csv", c[0], editor.ImportOptions{Into: first}), c[1:]...)
	}
	scored := scenarioOf(t, "Article,Value,North,South\nGas,40%,5,\n,75%,,5\n")
	wantParts(t, "points", importAll(t, "s.csv", "Issue,North,South\nGas,max 50% (red line),75%\n", editor.ImportOptions{Into: scored}), "REFUSED", "A2: A bound would make")
	plain := scenarioOf(t, "Talks as of 1 May 2019\nIssue,North,South\nGas,40%,75%\nPolice,National,Separate force\nFlow,31 bcm,40 bcm\n")
	wantParts(t, "the first limits", importAll(t, "s.csv", limitsInWords, editor.ImportOptions{Into: plain}), `{gas: "> 50"}`, "words: No separate force", "words: No foreign judges", "as_of: 13", "!title: Talks")
}

func TestLimitsInWordsReachTheBriefing(t *testing.T) {
	t.Parallel()
	briefing := func(sheet, reader string) string {
		return strings.ReplaceAll(export(t, scenarioOf(t, sheet), "md", reader).Content, "\u00a0", " ")
	}
	wantParts(t, "the mediator", briefing(limitsInWords, ""), "as of 13 February 2020", "above 50 %", "below 60 %", "“No separate force”", "“37 bcm”", "“No foreign judges”", "leaves out three remarks")
	wantParts(t, "South", briefing(limitsInWords, "south"), "as of 13 February 2020", "!No separate force", "!37 bcm")
	wantParts(t, "an overlap", briefing("Issue,North,South\nGas,No more than 50% (red line),At least 40% (red line)\n", ""), "No two red lines collide", "!No deal")
	wantParts(t, "a bare number", briefing("Issue,North,South\nGas,50% (red line),60% (red line)\n", ""), "“50% (red line)”", "!No limit is recorded", "!collide", "!✕")
}

// TestOnlyTheChangedRowsReturn wants yes and no read as in the first round, whatever rows stand beside them.
func TestOnlyTheChangedRowsReturn(t *testing.T) {
	const head, words = "Issue,North,South\n", "Court,Ours,Theirs\nZone,Wide,Narrow\n"
	for _, others := range []string{words, words + "Aid,✓,✗\n"} {
		first := scenarioOf(t, head+others+"Visas,no,yes\n")
		into := func(rows string) string {
			x, err := editor.ImportFile(t.Context(), "s.csv", []byte(head+rows+"Visas,yes,yes\n"), editor.ImportOptions{Into: first})
			if err != nil {
				t.Fatal(err)
			}
			return x.Text
		}
		whole := into(others)
		for _, rows := range []string{"", "Court,Ours,Theirs\n"} {
			if got := into(rows); got != whole || strings.Contains(got, "visas: false") {
				t.Errorf("got\n%s\nwant\n%s", got, whole)
			}
		}
	}
}

func TestRangeTellsNoSecret(t *testing.T) {
	sheetFor := func(fallback, redLine string) string {
		text := scenarioOf(t, "Issue,North (by North),North fallback,North red line,South (by South),South red line\nBill,20,"+fallback+","+redLine+",60,At least 40\n")
		return export(t, text, "csv", "south").Content
	}
	if a, b := sheetFor("39", "No more than 45"), sheetFor("39.25", "No more than 120"); a != b {
		t.Errorf("South gets\n%s\nor\n%s", a, b)
	}
}

func TestUnreadWordsLeaveWithTheirArticle(t *testing.T) {
	got := fmt.Sprint(ask(t, newEngine(), "edit", object{"text": scenarioOf(t, limitsInWords), "change": object{"sheet": "term:police", "remove": true}}))
	wantParts(t, "removed", got, "words: 37 bcm", "!No separate force")
}
