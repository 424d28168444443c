package manual

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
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
