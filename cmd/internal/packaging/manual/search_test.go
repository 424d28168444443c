package manual

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// searches has what readers type, by the page that answers it. It names no sections, so that these can move or go.
var searches = map[string][]string{
	"architecture":                {"architecture"},
	"getting-started":             {"partition", "tutorial", "getting started", "quickstart"},
	"glossary":                    {"what is a charter"},
	"scenarios-expectations":      {"assert outcome"},
	"scenarios-faults":            {"network partition", "cut off", "pre-vote", "stale read", "kill the leader", "slow connection", "packet loss"},
	"scenarios-how-do-i-say":      {"conditional consent", "two thirds majority", "set a deadline", "plan B", "competing proposals"},
	"scenarios-keys":              {"unknown key", " Horizon: "},
	"scenarios-library":           {"example scenario"},
	"scenarios-log":               {"who has the old text", "show the log", "stale copy"},
	"scenarios-outcomes":          {"ceasefire expires after 30 days", "snapback", "someone breaks the truce"},
	"scenarios-policies":          {"red line"},
	"scenarios-reference":         {"counter-proposals", "join", "old defaults", `unknown rule "weighted"`, "the step has no move or fault"},
	"scenarios-spellings":         {"a comma ends the value"},
	"scenarios-sweep":             {"how often does it pass"},
	"scenarios-trust":             {"same result every time"},
	"scenarios-vetoes":            {"veto power", "give a capital a veto"},
	"scenarios-why":               {"why did it fail"},
	"analysts-briefings":          {"word document"},
	"analysts-redaction":          {"hide secrets from the other side"},
	"analysts-spreadsheets":       {"load an excel file"},
	"engineers-cluster":           {"heal", "stop everything", "counter offer on a cluster", "start without a file"},
	"engineers-cluster-reference": {"split brain", "log compaction", "add a new term", "election timeout", "MaxAppendEntries"},
	"engineers-install":           {"log level", "json logs"},
	"engineers-limits":            {"how fast is it"},
	"engineers-members":           {"adding a node", "join a cluster", "non-voter", "kick out a member"},
	"engineers-repair":            {"disk died"},
	"engineers-upgrade":           {"rollback xylophone", "changelog", "what is new"},
	"engineers-verify":            {"was the record tampered with"},
	"teachers-marking":            {"grade homework"},
	"teachers-stage":              {"prevote"},
}

// missedMeanings asks for each word of the glossary, and returns the questions that lead elsewhere than to its row.
const missedMeanings = `{
	document.body.hidden = true; // drawing each hit would take most of the time
	const rows = [...document.querySelectorAll("#docs-glossary tbody tr")];
	const term = rows.find((row) => row.cells[0].textContent === "term");
	const questions = [
		...rows.flatMap((row) => row.cells[0].textContent.split(", ").map((word) => ["what is a " + word, row])),
		...["What are terms?", "what does term mean", "define term"].map((question) => [question, term]),
	];
	questions.filter(([question, row]) => {
		query.value = question;
		query.dispatchEvent(new Event("input"));
		query.form.requestSubmit();
		return document.querySelector(".hit") !== row;
	}).map(([question]) => question)
}`

func TestSearches(t *testing.T) {
	file := filepath.Join(t.TempDir(), "manual.html")
	if err := os.WriteFile(file, build(t, project), 0o666); err != nil {
		t.Fatal(err)
	}
	tab := browser.Open(t, "file://"+file, 1280, 800, false)
	if !browser.Eval[bool](tab, `document.querySelector("#docs-architecture img").naturalWidth > 0`) {
		t.Error("the diagram of the architecture does not show")
	}
	finds := func(words, page string, among int) {
		t.Helper()
		hits := browser.Eval[[]string](tab, fmt.Sprintf(`query.value = %q; query.dispatchEvent(new Event("input"));
			[...found.querySelectorAll("a")].slice(0, %d).map((a) => a.hash)`, words, among))
		if !slices.ContainsFunc(hits, func(hit string) bool { return strings.HasPrefix(hit, "#"+page+"--") }) {
			t.Errorf("%q finds %v, want %s among them", words, hits, page)
		}
	}
	// A beginner reads only the first hit.
	for words, page := range map[string]string{
		"install": "readme", "hand in": "docs-teachers-exercises", "I lost my work": "docs-scenarios-what-if", "commit index": "docs-glossary",
		"--seed 3": "flags", "--log-level=debug": "flags",
	} {
		finds(words, page, 1)
	}
	finds("max-chan", "flags", 40) // a part of a name
	headings := browser.Eval[[]string](tab, `[...document.querySelectorAll("thead tr")].map((row) => row.textContent.replace(/\s+/g, " ").trim())`)
	for page, queries := range searches {
		for _, words := range queries {
			finds(words, "docs-"+page, 3)
			for _, excerpt := range browser.Eval[[]string](tab, `[...found.querySelectorAll("a span")].map((x) => x.textContent)`) {
				if slices.Contains(headings, excerpt) {
					t.Errorf("%q shows the heading %q", words, excerpt)
				}
			}
		}
	}
	if missed := browser.Eval[[]string](tab, missedMeanings); len(missed) > 0 {
		t.Errorf("these questions do not find their row of the glossary first: %q", missed)
	}
}
