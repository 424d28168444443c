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

const pageForGo = "../../../../../docs/engineers/go.md"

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
		first, runs := readPackage(t, filepath.Join("../../../../..", name))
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

// runGoOnPage saves the first Go code after a text of the page in a file, and runs a go command on that file.
func runGoOnPage(t *testing.T, after, name string, args ...string) (string, error) {
	t.Helper()
	if testing.Short() {
		t.Skip("NOT RUN with -short: it links a program")
	}
	page, err := os.ReadFile(pageForGo)
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(page), after)
	_, code, found := strings.Cut(rest, "```go")
	if !found {
		t.Fatalf("the page has no Go code after %q", after)
	}
	code, _, _ = strings.Cut(code, "```")
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, []byte(code), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("go", append(args, file)...)
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0") // as in the Makefile, so that the packages are compiled already
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func TestTheProgramOnThePageForGoRuns(t *testing.T) {
	t.Parallel()
	if out, err := runGoOnPage(t, "", "main.go", "run"); err != nil || out != "truce adopted\n" {
		t.Errorf("the program printed %q: %v", out, err)
	}
}

func TestTheTableTestOnThePageForGoPasses(t *testing.T) {
	t.Parallel()
	out, err := runGoOnPage(t, "\n## A table test\n", "talks_test.go", "test", "-v", "-vet=off")
	if err != nil || !strings.Contains(out, "--- PASS: TestTruce/") {
		t.Errorf("no row passed, or one failed: %v\n%s", err, out)
	}
}
