package manual

import (
	"go/doc"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const module = "github.com/parley-sim/parley/"

const pageForGo = "../../../../docs/engineers/go.md"

// TestGoDocTellsTheAPIFromTheRest takes the recommended packages from the examples that the page links.
func TestGoDocTellsTheAPIFromTheRest(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile(pageForGo)
	if err != nil {
		t.Fatal(err)
	}
	recommended := map[string]bool{}
	for _, link := range regexp.MustCompile(`\((?:\.\./)+([a-z/]+)/example_test\.go\)`).FindAllStringSubmatch(string(page), -1) {
		recommended[link[1]] = true
	}
	namesOne := func(paragraph string) bool {
		link := regexp.MustCompile(`\[`+module+`([a-z/]+)\]`).FindAllStringSubmatch(paragraph, -1)
		return slices.ContainsFunc(link, func(l []string) bool { return recommended[l[1]] })
	}
	list, err := exec.Command("go", "list", "-find", "-f", `{{if and .GoFiles (ne .Name "main")}}{{.ImportPath}}{{end}}`, module+"...").Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	for _, path := range strings.Fields(string(list)) {
		name := strings.TrimPrefix(path, module)
		if slices.Contains(strings.Split(name, "/"), "internal") {
			continue
		}
		first, runs := readPackage(t, filepath.Join("../../../..", name))
		serves := strings.Contains(first, "serves the parley command")
		switch {
		case recommended[name] && (serves || !runs):
			t.Errorf("%s is recommended, so it needs an example with an output, and must not say that it serves the command", name)
		case !recommended[name] && (!serves || !namesOne(first)):
			t.Errorf("the first paragraph of %s must say that it serves the parley command, and link a recommended package: %s", name, first)
		}
	}
}

// readPackage returns the first paragraph of a package's comment, and whether go test runs an example of it.
func readPackage(t *testing.T, folder string) (first string, runs bool) {
	paths, _ := filepath.Glob(filepath.Join(folder, "*.go"))
	for _, path := range paths {
		mode := parser.ParseComments | parser.PackageClauseOnly
		if filepath.Base(path) == "example_test.go" {
			mode = parser.ParseComments
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, mode)
		if err != nil {
			t.Fatal(err)
		}
		if first == "" && !strings.HasSuffix(path, "_test.go") {
			first, _, _ = strings.Cut(file.Doc.Text(), "\n\n")
		}
		runs = runs || slices.ContainsFunc(doc.Examples(file), func(x *doc.Example) bool { return x.Output != "" })
	}
	return strings.Join(strings.Fields(first), " "), runs
}

func TestTheProgramOnThePageForGoRuns(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it links a program")
	}
	t.Parallel()
	page, err := os.ReadFile(pageForGo)
	if err != nil {
		t.Fatal(err)
	}
	_, program, _ := strings.Cut(string(page), "```go")
	program, _, _ = strings.Cut(program, "```")
	file := filepath.Join(t.TempDir(), "main.go")
	if err := os.WriteFile(file, []byte(program), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("go", "run", file)
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0") // as in the Makefile, so that the packages are compiled already
	if out, err := cmd.CombinedOutput(); err != nil || string(out) != "truce adopted\n" {
		t.Errorf("the program printed %q: %v", out, err)
	}
}

func TestTheTableTestOnThePageForGoPasses(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it links a program")
	}
	t.Parallel()
	page, err := os.ReadFile(pageForGo)
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n## A table test\n")
	_, test, found := strings.Cut(section, "```go")
	if !found {
		t.Fatal("the page has no table test")
	}
	test, _, _ = strings.Cut(test, "```")
	file := filepath.Join(t.TempDir(), "talks_test.go")
	if err := os.WriteFile(file, []byte(test), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("go", "test", "-v", "-vet=off", file)
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), "--- PASS: TestTruce/") {
		t.Errorf("no row passed, or one failed: %v\n%s", err, out)
	}
}
