// Package schedules tests package node: several capitals keep one record in virtual time, while
// random faults happen. The package has only tests.
//
// A schedule is a list of faults, such as a crash or a cut link: see faultKinds. At the end all
// faults are healed. Then no acknowledged move may be missing or recorded twice. No capital may
// have applied a move that the others lack. Every capital must be able to record another move.
//
// In random schedules the capitals also negotiate, some behind a relay or with a wrong clock: see talks.
// In others they admit and expel each other. Then Raft's members must become those of the record: see awaitMembers.
//
// If a random schedule fails, the test shortens it and prints it as a script. Save the script as
// testdata/NAME.txt: then TestScripts plays it, too. To play more random schedules:
//
//	PARLEY_SCHEDULES=5000 PARLEY_SEED=100000 go test ./node/schedules -run TestRandomSchedules -v -timeout 30m
package schedules

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// TestRandomSchedules checks that random schedules find no failure. The environment variable
// PARLEY_SCHEDULES sets their number, and PARLEY_SEED the first seed.
func TestRandomSchedules(t *testing.T) {
	seed, count := envNumber("PARLEY_SEED", 1), int(envNumber("PARLEY_SCHEDULES", 100))
	if testing.Short() {
		count = min(count, 25)
	}
	began := time.Now()
	var stale atomic.Int64
	const part = 1000 // schedules between two progress messages
	for done := 0; done < count; {
		next := min(part, count-done)
		playAll(seed+int64(done), next, func(w *worker, s schedule, failures []string) {
			if slices.Equal(failures, []string{staleConfiguration}) {
				stale.Add(1)
				return
			}
			t.Errorf("the schedule with seed %d found a failure. Save this script as testdata/NAME.txt, so that TestScripts plays it from now on:\n\n%s", s.seed, script(shrink(s, failures[0], w.play), failures))
		})
		done += next
		t.Logf("played %d schedules, beginning with seed %d, in %v", done, seed, time.Since(began).Round(time.Second))
	}
	t.Logf("%d of them ended without a leader because of a stale configuration", stale.Load())
}

// TestStaleConfiguration checks that the one accepted failure is recognized. Paris misses the admission of rome,
// and later the two are the only voters with a disk.
func TestStaleConfiguration(t *testing.T) {
	s, err := parse(`capitals 4
		newcomers 1
		every 1s
		at 0s crash paris for 8s
		at 1s admit rome
		at 4s expel london
		at 7s wipe kyiv for 1s`)
	if err != nil {
		t.Fatal(err)
	}
	w := &worker{}
	defer w.close()
	if got := w.play(s); !slices.Equal(got, []string{staleConfiguration}) {
		t.Errorf("play returned the failures %q, want only %q", got, staleConfiguration)
	}
}

// script returns a schedule as a script, with the first three failures as comments.
func script(s schedule, failures []string) string {
	text := ""
	for _, f := range failures[:min(len(failures), 3)] {
		text += "# " + strings.ReplaceAll(f, "\n", "\n#   ") + "\n"
	}
	return text + s.String()
}

// TestScripts checks that the scripts in testdata find no failure. In the past, each script found a
// failure.
func TestScripts(t *testing.T) {
	files, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("found no scripts in testdata (error: %v)", err)
	}
	w := &worker{}
	defer w.close()
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			for _, f := range w.play(readScript(t, file)) {
				t.Error(f)
			}
		})
	}
}

func readScript(t *testing.T, file string) schedule {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	s, err := parse(string(text))
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	return s
}
