package layers

import (
	"strings"
	"testing"
)

// If a package has test files both inside and outside, Go compiles again each package that the outer
// ones import and that depends on it.
func TestFewPackagesAreCompiledAgain(t *testing.T) {
	t.Parallel()
	const most = 1
	var again []string
	for line := range strings.Lines(string(goList(t, "-tags=short", "-test", "-deps"))) {
		name, test, isForTest := strings.Cut(strings.TrimSpace(line), " ")
		if isForTest && test != "["+strings.TrimSuffix(name, "_test")+".test]" {
			again = append(again, strings.ReplaceAll(line, module, ""))
		}
	}
	if len(again) > most {
		t.Errorf("%d packages are compiled again, want at most %d. Move the test that imports them to a folder of its own:\n%s",
			len(again), most, strings.Join(again, ""))
	}
}

// Each test program is linked on its own, and a package with tests inside is compiled twice.
func TestFewTestProgramsAreBuilt(t *testing.T) {
	t.Parallel()
	const mostPrograms, mostInside = 115, 87
	kinds := string(goList(t, "-tags=short", "-f", "{{if .TestGoFiles}}inside{{else if .XTestGoFiles}}outside{{end}}"))
	inside := strings.Count(kinds, "inside")
	if programs := inside + strings.Count(kinds, "outside"); programs > mostPrograms || inside > mostInside {
		t.Errorf("%d packages have tests, %d of them inside; want at most %d and %d. Add the test to a package that has tests already",
			programs, inside, mostPrograms, mostInside)
	}
}
