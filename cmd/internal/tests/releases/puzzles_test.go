package releases

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// hasProgressFile reports whether a release has a file in package progress, which has had three places.
func hasProgressFile(release user, name string) bool {
	return slices.ContainsFunc([]string{"sim/internal", "sim/internal/teaching", "cmd/internal/teaching"}, func(parent string) bool {
		return exists(filepath.Join(release.source, parent, "progress", name))
	})
}

// testPuzzles solves a puzzle in a release. Today's program must show the same progress, and give the same points.
func testPuzzles(t *testing.T, old, now user) {
	if !hasProgressFile(old, "progress.go") {
		t.Skip("this release has no puzzles")
	}
	was := progress(old, `{"student": "Ada", "changes": [{"puzzle": "p-elect", "address": "p-elect.9.t2n7", "hints": 1}]}`)
	if !strings.Contains(was, `"solved":true`) {
		t.Fatalf("the release has not stored a solution: %s", was)
	}
	same(t, was, progress(now, "{}"), "file", "store")

	const report = "lesson report config/parley/puzzles.json --json"
	same(t, old.do(report), now.do(report))
}

// testSharedPuzzles lets two students work at one computer. Today's program must keep the work of each apart.
func testSharedPuzzles(t *testing.T, old, now user) {
	if !hasProgressFile(old, "roster.go") {
		t.Skip("this release stores the puzzles of only one student")
	}
	ada := progress(old, `{"student": "Ada", "changes": [{"puzzle": "p-elect", "address": "p-elect.9.t2n7", "hints": 1}]}`)
	progress(old, `{"switchTo": "Ben"}`)
	ben := progress(old, `{"changes": [{"puzzle": "p-elect", "hints": 2}]}`)
	if !strings.Contains(ben, `"others":["Ada"]`) || !strings.Contains(ben, `"solved":false`) {
		t.Fatalf("the release has not stored two students: %s", ben)
	}
	same(t, ben, progress(now, "{}"), "file", "store")
	same(t, ada, progress(now, `{"switchTo": "Ada"}`), "file", "store")
}

// progress sends a request of the puzzles' page to a new server, and returns the reply.
func progress(u user, question string) string {
	address, stop := serve(u, `http://\S*/`, "stage", "--no-open")
	defer stop()
	return post(u.t, http.DefaultClient, address+"progress", question)
}
