// Package releases tests that what a release stored and offered keeps working. It builds each
// release from the history, so it needs git and runs only with `make releases`.
package releases

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
)

func TestReleases(t *testing.T) {
	if os.Getenv("PARLEY_RELEASES") == "" {
		t.Skip("NOT RUN: the comparison with the releases (make releases)")
	}
	for _, name := range []string{"AS", "DATA", "API", "IDENTITY", "CONTEXT"} {
		t.Setenv("PARLEY_"+name, "")
	}
	checkout, err := filepath.Abs("../../../..")
	check(t, err)
	present := build(t, checkout)
	t.Cleanup(func() { t.Logf("the present program has played %d scenarios", timesAsked(present, "run")) })
	release := func(t *testing.T, commit string) version {
		return once("release "+commit, func() version { return cachedRelease(t, checkout, commit) })
	}
	all := lines(t, "testdata/releases.txt")
	first, latest := all[0], all[len(all)-1]
	seeds := uint64(2)
	if depth.IsFull() {
		seeds = 8
		t.Run("rolling from 0.17.0", func(t *testing.T) { testRolling(t, release(t, "daa74908"), present, 3) })
	} else {
		all = []string{latest}
	}
	t.Run("rolling from the latest", func(t *testing.T) { testRolling(t, release(t, latest), present, seeds) })
	t.Run("a rival waits for 0.21.0", func(t *testing.T) { testRivalWaits(t, release(t, "b15d426c"), present) })
	t.Run("stopped from 0.16.0", func(t *testing.T) { testStopped(t, release(t, "271806c2"), present) })
	t.Run("documented Go", func(t *testing.T) { testDocumentedGo(t, release(t, latest), present) })
	t.Run("long record", func(t *testing.T) { testLongRecord(t, release(t, "b88ef008"), present) })
	for _, commit := range all {
		t.Run(commit, func(t *testing.T) {
			t.Parallel()
			t.Run("stored data", func(t *testing.T) { testStoredData(t, release(t, commit), present) })
			if commit == latest {
				t.Run("programs", func(t *testing.T) { testPrograms(t, commit, release(t, commit), present) })
			} else if commit != first {
				t.Run("outcomes", func(t *testing.T) { testOutcomes(t, commit, release(t, commit), present) })
			}
		})
	}
}

func build(t *testing.T, source string) version {
	t.Helper()
	v := version{source: source, program: filepath.Join(t.TempDir(), "parley")}
	v.inSource(t, "go", "build", "-o", v.program, "./cmd/parley")
	return v
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// lines returns the lines of a file that are neither empty nor comments.
func lines(t *testing.T, file string) []string {
	t.Helper()
	b, err := os.ReadFile(file)
	check(t, err)
	return slices.DeleteFunc(strings.Split(strings.ReplaceAll(string(b), "\r", ""), "\n"), func(l string) bool { return l == "" || l[0] == '#' })
}

// differences lists the values of a release that are gone or different now. Keys may be added, and
// the values of the free keys may change.
func differences(was, is any, at string, free []string) (all []string) {
	oldKeys, wasObject := was.(map[string]any)
	newKeys, isObject := is.(map[string]any)
	oldItems, wasList := was.([]any)
	newItems, isList := is.([]any)
	switch _, wasNumber := was.(float64); {
	case wasObject && isObject:
		for key, v := range oldKeys {
			if !slices.Contains(free, key) {
				all = append(all, differences(v, newKeys[key], at+"."+key, free)...)
			}
		}
	case wasList && isList && len(oldItems) == len(newItems):
		for i, v := range oldItems {
			all = append(all, differences(v, newItems[i], fmt.Sprintf("%s[%d]", at, i), free)...)
		}
	case wasNumber && isList && strings.HasSuffix(at, ".violations"): // the first release only counts them
		return differences(was, float64(len(newItems)), at, free)
	case wasObject || wasList || was != is:
		return []string{fmt.Sprintf("%s was %.60s, and is %.60s", at, fmt.Sprint(was), fmt.Sprint(is))}
	}
	return all
}
