package layers

import (
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"testing"
)

// The manual has no list of packages, so each must say what it is for.
func TestEachPackageHasAComment(t *testing.T) {
	t.Parallel()
	for _, path := range strings.Fields(string(goList(t))) {
		if name := strings.TrimPrefix(path, module); !hasPackageComment(t, "../../../../"+name) {
			t.Errorf("%s needs a package comment that says what it does, and what it should know nothing about", name)
		}
	}
}

// hasPackageComment also reads test files, which go list ignores, because some packages have only tests.
func hasPackageComment(t *testing.T, dir string) bool {
	t.Helper()
	names, err := filepath.Glob(dir + "/*.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.PackageClauseOnly|parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		if file.Doc.Text() != "" {
			return true
		}
	}
	return false
}

func TestEachPackageIsInALayer(t *testing.T) {
	t.Parallel()
	for _, path := range strings.Fields(string(goList(t))) {
		if !inCell("cmd/... node/... scenarios/... sim/...", path) {
			t.Errorf("%s is outside the four top-level directories of code", path)
		}
	}
}
