package releases

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

var (
	goBlock    = regexp.MustCompile("(?s)```go\n(.*?)```")
	linkedFile = regexp.MustCompile(`\]\(([\w./]+\.go)\)`)
)

// documentedGo returns the Go that the user docs of a version show or link, as the files of a module.
func documentedGo(t *testing.T, source fs.FS) fstest.MapFS {
	t.Helper()
	read := func(name string) []byte {
		content, err := fs.ReadFile(source, name)
		check(t, err)
		return content
	}
	// The README shows a function without its imports. A test in this file checks that it has the same function.
	files := fstest.MapFS{"readme/readme_test.go": {Data: read("sim/readme_test.go")}}
	page := read("docs/engineers/go.md")
	for i, block := range goBlock.FindAllSubmatch(page, -1) {
		files[fmt.Sprintf("block%d/page_test.go", i+1)] = &fstest.MapFile{Data: block[1]}
	}
	for _, link := range linkedFile.FindAllSubmatch(page, -1) {
		name := path.Join("docs/engineers", string(link[1]))
		files[name] = &fstest.MapFile{Data: read(name)}
	}
	return files
}

// compile builds some packages in a module of their own, as a user would, against the module in checkout.
func compile(t *testing.T, files fstest.MapFS, checkout string) error {
	t.Helper()
	dir := t.TempDir()
	check(t, os.CopyFS(dir, files))
	tool(t, dir, "go", "mod", "init", "mine")
	tool(t, dir, "go", "work", "init", ".", checkout)
	cmd := exec.CommandContext(t.Context(), "go", "list", "-test", "-export", "./...") // compiles, but does not link
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%w\n%s", err, out)
	}
	return nil
}

func testDocumentedGo(t *testing.T, release, present version) {
	files := documentedGo(t, os.DirFS(release.source))
	if err := compile(t, files, present.source); err != nil {
		t.Errorf("the Go in the release's docs no longer compiles: %v", err)
	}
	t.Logf("compiled %d files", len(files))
}

func TestOnlyDocumentedGoNamesMustStay(t *testing.T) {
	t.Parallel()
	using := func(name string) string {
		return fmt.Sprintf("package x_test\nimport %q\nvar _ = sim.%s\n", module+"/sim", name)
	}
	files := documentedGo(t, fstest.MapFS{
		"sim/readme_test.go":   {Data: []byte(using("InReadme"))},
		"sim/example_test.go":  {Data: []byte(using("Linked"))},
		"sim/other_test.go":    {Data: []byte(using("Undocumented"))},
		"docs/engineers/go.md": {Data: []byte("[Play](../../sim/example_test.go)\n```go\n" + using("OnPage") + "```\n")},
	})
	const names = "package sim\nvar InReadme, Linked, OnPage, Undocumented int\n"
	for removed, breaks := range map[string]bool{"InReadme": true, "Linked": true, "OnPage": true, "Undocumented": false} {
		checkout := t.TempDir()
		check(t, os.CopyFS(checkout, fstest.MapFS{
			"go.mod":     {Data: []byte("module " + module + "\ngo 1.27\n")},
			"sim/sim.go": {Data: []byte(strings.Replace(names, removed, "Renamed", 1))},
		}))
		err := compile(t, files, checkout)
		if !breaks {
			check(t, err)
		} else if !strings.Contains(fmt.Sprint(err), "undefined: sim."+removed) {
			t.Errorf("without %s, the check gives %v, want an error that names it", removed, err)
		}
	}
}
