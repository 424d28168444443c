package manual

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/yuin/goldmark/v2/ast"
	"golang.org/x/net/html"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

func TestMain(m *testing.M) { os.Exit(browser.Run(m)) }

var project = os.DirFS("../../../..")

func build(t *testing.T, files fs.FS) []byte {
	t.Helper()
	page, err := Build(files)
	if err != nil {
		t.Fatal(err)
	}
	return page
}

func TestNoLinkIsDead(t *testing.T) {
	tree, err := html.Parse(bytes.NewReader(build(t, project)))
	if err != nil {
		t.Fatal(err)
	}
	ids := map[string]bool{}
	var links []string
	for n := range tree.Descendants() {
		if n.Type == html.CommentNode {
			t.Errorf("a page has text in angle brackets, which is lost, after %q", n.PrevSibling.Data)
		}
		for _, a := range n.Attr {
			switch {
			case a.Key == "id" && ids[a.Val]:
				t.Errorf("two places have the id %s", a.Val)
			case a.Key == "id":
				ids[a.Val] = true
			case a.Key == "href" && n.Data == "a" && !strings.HasPrefix(a.Val, "https://"):
				links = append(links, a.Val)
			case a.Key == "src" && !strings.HasPrefix(a.Val, "data:image/"):
				t.Errorf("the manual needs the file %q", a.Val)
			}
		}
	}
	for _, link := range links {
		if id, isInside := strings.CutPrefix(link, "#"); !isInside || !ids[id] {
			t.Errorf("the link %s is dead", link)
		}
	}
	if len(links) < 200 {
		t.Errorf("found only %d links", len(links))
	}
}

func TestEachPageIsInTheManual(t *testing.T) {
	page := string(build(t, project))
	// These folders have what Parley gives to students, test data, and other people's files.
	isNoManual := func(folder string) bool {
		name := path.Base(folder)
		isHidden := strings.HasPrefix(name, ".") && folder != "."
		isForStudents := path.Dir(folder) == "scenarios/exercises"
		return isHidden || isForStudents || name == "testdata" || name == "vendor"
	}
	err := fs.WalkDir(project, ".", func(file string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && isNoManual(file) {
			return fs.SkipDir
		}
		if path.Ext(file) == ".md" && strings.Count(page, `<p class="path">`+file+"<") != 1 {
			t.Errorf("%s is not in the manual once: link to it from another page", file)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestTheContentsListEachPage(t *testing.T) {
	contents, err := fs.ReadFile(project, contentsPage)
	if err != nil {
		t.Fatal(err)
	}
	err = fs.WalkDir(project, "docs", func(file string, _ fs.DirEntry, err error) error {
		item := "](" + strings.TrimPrefix(file, "docs/") + "): "
		if path.Ext(file) == ".md" && file != contentsPage && strings.Count(string(contents), item) != 1 {
			t.Errorf("%s needs exactly one item for %s", contentsPage, file)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// The sidebar shows the heading of a page, so the list of pages must do so too.
func TestEachPageHasOneTitle(t *testing.T) {
	pages, err := readPages(project)
	if err != nil {
		t.Fatal(err)
	}
	manual, contents, listed := string(build(t, project)), pages.byPath[contentsPage], 0
	sidebar, _, _ := strings.Cut(manual, "</nav>")
	for _, item := range all[*ast.ListItem](contents.tree) {
		link := all[*ast.Link](item)[0]
		file, _ := contents.target(link.Destination)
		p := pages.byPath[file]
		if name := contents.words(link); name != p.Title {
			t.Errorf("%s calls %s %q, but its heading is %q", contentsPage, file, name, p.Title)
		}
		if !strings.Contains(sidebar, fmt.Sprintf(`<a href="#%s">%s</a>`, p.ID, html.EscapeString(p.Title))) {
			t.Errorf("the sidebar does not call %s %q", file, p.Title)
		}
		listed++
	}
	if listed < 50 {
		t.Errorf("found only %d pages", listed)
	}
}

func small(teach string) fs.FS {
	return fstest.MapFS{
		"README.md":      {Data: []byte("# Top\n\n[manual](docs/README.md)\n")},
		"docs/README.md": {Data: []byte("# All\n\n## Teaching\n\n- [teach](../class/TEACH.md)\n\n## Clusters\n\n- [run](../node/RUN.md)\n")},
		"class/TEACH.md": {Data: []byte("# Teach\n\n" + teach + "\n")},
		"node/RUN.md":    {Data: []byte("# Run\n\n## The `up` command\n")},
		"node/KEYS.md":   {Data: []byte("# Keys\n")},
		"node/doc.go":    {},
	}
}

func TestOnlyFoldsKeepTheirHTML(t *testing.T) {
	const page = "# Teach\n\nA <blink>word</blink>.\n\n<marquee>\n\n<details><summary>Answer</summary>\n\nYes.\n\n</details>\n"
	manual := string(build(t, small(page)))
	for tag, want := range map[string]bool{"<blink>": false, "<marquee>": false, "<summary>Answer</summary>": true} {
		if got := strings.Contains(manual, tag); got != want {
			t.Errorf("the manual has %s: %t, want %t", tag, got, want)
		}
	}
}

func TestLinksAndContents(t *testing.T) {
	page := string(build(t, small("[keys](../node/KEYS.md), [up](../node/RUN.md#the-up-command), [the *code*](../node/doc.go), [doc.go](../node/doc.go)")))
	for _, want := range []string{
		`<a href="#node-run--the-up-command">up</a>, the <em>code</em> (<code>node/doc.go</code>), <code>node/doc.go</code>`,
		"<p>Teaching</p>\n  <ul>\n" + `    <li><a href="#class-teach">Teach</a><ul><li><a href="#node-keys">Keys</a>`,
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the manual lacks %s", want)
		}
	}
	for _, dead := range []string{"GONE.md", "../node/RUN.md#down", "gone.go", "#gone"} {
		if _, err := Build(small("[it](" + dead + ")")); err == nil || !strings.Contains(err.Error(), "class/TEACH.md: the link "+dead+" is dead") {
			t.Errorf("the link %s: got the error %v, want that it is dead", dead, err)
		}
	}
}

func TestSearchOnAPhone(t *testing.T) {
	file := filepath.Join(t.TempDir(), "manual.html")
	if err := os.WriteFile(file, build(t, project), 0o666); err != nil {
		t.Fatal(err)
	}
	tab := browser.Open(t, "file://"+file, 360, 740, false)
	if width := browser.Eval[int](tab, `document.documentElement.scrollWidth`); width > 360 {
		t.Errorf("the page is %d pixels wide, want 360", width)
	}
	search := func(words string) string {
		return browser.Eval[string](tab, fmt.Sprintf(`query.value = %q; query.dispatchEvent(new Event("input")); found.innerText`, words))
	}
	if got := search("<xq>(xylophone"); !strings.Contains(got, "No section") {
		t.Errorf("a search for nonsense found: %s", got)
	}
	search("Nash POINT greatest")
	hit := browser.Eval[string](tab, `query.form.requestSubmit(); {
		const hit = document.querySelector(".hit"), top = hit.getBoundingClientRect().top;
		found.hidden && top > 40 && top < 740 ? hit.innerText : "not in view" }`)
	if !strings.Contains(hit, "Nash point") {
		t.Errorf("Enter leads to %q, want the words on the Nash point", hit)
	}
	tab.MustBeClean("file://" + file)
}

// TestSearchesOfAnEngineer types the field's usual words. The section that answers must be among the first three hits.
func TestSearchesOfAnEngineer(t *testing.T) {
	file := filepath.Join(t.TempDir(), "manual.html")
	if err := os.WriteFile(file, build(t, project), 0o666); err != nil {
		t.Fatal(err)
	}
	tab := browser.Open(t, "file://"+file, 1280, 800, false)
	const inAScript = "docs-scenarios-faults--network-partitions-and-bad-links"
	for words, answer := range map[string]string{
		"network partition":               inAScript,
		"split the network":               inAScript,
		"partition script":                inAScript,
		"cut off":                         inAScript,
		"conditional consent":             "docs-scenarios-how-do-i-say--consent-only-if",
		"counter-proposals":               "docs-scenarios-reference--moves",
		"assert outcome":                  "docs-scenarios-expectations--",
		"what is a charter":               "docs-glossary--other-names",
		"adding a node":                   "docs-engineers-members--admit-and-expel",
		"prevote":                         "docs-teachers-stage--which-raft",
		"example scenario":                "docs-scenarios-library--built-in",
		"rollback xylophone":              "docs-engineers-upgrade--downgrade",
		"ceasefire expires after 30 days": "docs-scenarios-outcomes--the-states",
		"heal":                            "docs-engineers-cluster--crash-partition-and-heal",
		"partition":                       "docs-getting-started--3-add-a-network-partition",
		"split brain":                     "docs-engineers-cluster-reference--network-partition-and-split-brain",
		"snapback":                        "docs-scenarios-outcomes--end-the-agreement",
		"pre-vote":                        "docs-scenarios-faults--",
		"stale read":                      "docs-scenarios-faults--read-from-a-node",
		"join":                            "docs-scenarios-reference--admit-or-expel-a-capital",
		"join a cluster":                  "docs-engineers-members--admit-and-expel",
		"log compaction":                  "docs-engineers-cluster-reference--snapshots",
		"non-voter":                       "docs-engineers-members--voters",
		"architecture":                    "docs-architecture--how-parley-works",
		"tutorial":                        "docs-getting-started--tutorial",
		"getting started":                 "docs-getting-started--tutorial",
		"changelog":                       "docs-engineers-upgrade--",
		"veto power":                      "docs-scenarios-vetoes--give-a-capital-a-veto",
		"give a capital a veto":           "docs-scenarios-vetoes--give-a-capital-a-veto",
	} {
		hits := browser.Eval[[]string](tab, fmt.Sprintf(`query.value = %q; query.dispatchEvent(new Event("input"));
			[...found.querySelectorAll("a")].slice(0, 3).map((a) => a.hash.slice(1))`, words))
		if !slices.ContainsFunc(hits, func(hit string) bool { return strings.HasPrefix(hit, answer) }) {
			t.Errorf("%q finds %v, want %s among them", words, hits, answer)
		}
	}
	if !browser.Eval[bool](tab, `document.querySelector("#docs-architecture img").naturalWidth > 0`) {
		t.Error("the diagram of the architecture does not show")
	}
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

func TestFirstHits(t *testing.T) {
	file := filepath.Join(t.TempDir(), "manual.html")
	if err := os.WriteFile(file, build(t, project), 0o666); err != nil {
		t.Fatal(err)
	}
	tab := browser.Open(t, "file://"+file, 1280, 800, false)
	for answer, queries := range map[string][]string{
		"rafts-settings":                      {"raft settings", "election timeout", "can I change the heartbeat timeout", "MaxAppendEntries"},
		"why-the-first-leader-has-term-2":     {"term 2", "why does the first leader have term 2", "why not term 1"},
		"log-format-and-log-level":            {"log format", "log level", "json logs", "debug logging"},
		"why-a-plan-is-still-open":            {"why is my plan still open", "still open", "plan stays open"},
		"all-keys-of-a-scenario-file":         {"unknown key"},
		"top-of-the-file":                     {" Horizon: "},
		"parley-run":                          {"--seed 3"},
		"parley-up":                           {"--log-level=debug"},
		"tutorial":                            {"quickstart"},
		"vote-in-stages-or-hold-a-referendum": {"two stages"},
		"inspect-the-record-and-the-nodes":    {"history id"},

		// The messages that first drafts get most often.
		"rules":                      {"unknown rule", `unknown rule "weighted"`},
		"moves":                      {"the step has no move or fault"},
		"when-a-plan-is-vetoed":      {"want: rejected got: VETOED"},
		"the-states-of-an-agreement": {"expired is a value of agreement, not of outcome"},
		"steps-that-had-no-effect":   {"is no longer open", "the plan is adopted already", "has no effect"},
		"if-the-capitals-node-is-down-or-isolated": {"not recorded in time"},
		"values":                           {"a comma ends the value"},
		"network-partitions-and-bad-links": {"a partition needs at least two sides"},
	} {
		for _, words := range queries {
			hit := browser.Eval[string](tab, fmt.Sprintf(`query.value = %q; query.dispatchEvent(new Event("input"));
				found.querySelector("a")?.hash ?? "nothing"`, words))
			if !strings.HasSuffix(hit, "--"+answer) {
				t.Errorf("%q finds %s first, want %s", words, hit, answer)
			}
		}
	}
	all := browser.Eval[string](tab, `query.value = "max-chan"; query.dispatchEvent(new Event("input"));
		found.querySelector("ol").textContent`)
	if !strings.Contains(all, "parley why--max-changes") {
		t.Error("a part of a flag's name does not find the flag")
	}
	missed := browser.Eval[[]string](tab, missedMeanings)
	if len(missed) > 0 {
		t.Errorf("these questions do not find their row of the glossary first: %q", missed)
	}
}

// TestSearchesInEverydayWords wants the page that answers among the first three hits, and no table's heading as an excerpt.
func TestSearchesInEverydayWords(t *testing.T) {
	file := filepath.Join(t.TempDir(), "manual.html")
	if err := os.WriteFile(file, build(t, project), 0o666); err != nil {
		t.Fatal(err)
	}
	tab := browser.Open(t, "file://"+file, 1280, 800, false)
	headings := browser.Eval[[]string](tab, `[...document.querySelectorAll("thead tr")].map((row) => row.textContent.replace(/\s+/g, " ").trim())`)
	for page, queries := range map[string][]string{
		"scenarios-how-do-i-say":      {"two thirds majority", "set a deadline", "plan B", "competing proposals"},
		"scenarios-policies":          {"red line"},
		"scenarios-sweep":             {"how often does it pass"},
		"scenarios-outcomes":          {"someone breaks the truce"},
		"scenarios-log":               {"who has the old text", "show the log", "stale copy"},
		"scenarios-reference":         {"old defaults"},
		"scenarios-faults":            {"kill the leader", "slow connection", "packet loss", "flaky network"},
		"scenarios-why":               {"why did it fail"},
		"scenarios-trust":             {"same result every time"},
		"analysts-briefings":          {"word document"},
		"analysts-redaction":          {"hide secrets from the other side"},
		"analysts-spreadsheets":       {"load an excel file"},
		"engineers-repair":            {"disk died"},
		"engineers-cluster":           {"stop everything", "counter offer on a cluster", "start without a file"},
		"engineers-cluster-reference": {"add a new term"},
		"engineers-limits":            {"how fast is it"},
		"engineers-members":           {"kick out a member"},
		"engineers-verify":            {"was the record tampered with"},
		"engineers-upgrade":           {"what is new"},
		"teachers-marking":            {"grade homework"},
	} {
		for _, words := range queries {
			hits := browser.Eval[[]string](tab, fmt.Sprintf(`query.value = %q; query.dispatchEvent(new Event("input"));
				[...found.querySelectorAll("a")].slice(0, 3).map((a) => a.hash)`, words))
			if !slices.ContainsFunc(hits, func(hit string) bool { return strings.HasPrefix(hit, "#docs-"+page+"--") }) {
				t.Errorf("%q finds %v, want %s among them", words, hits, page)
			}
			for _, excerpt := range browser.Eval[[]string](tab, `[...found.querySelectorAll("a span")].map((x) => x.textContent)`) {
				if slices.Contains(headings, excerpt) {
					t.Errorf("%q shows the heading %q", words, excerpt)
				}
			}
		}
	}
}
