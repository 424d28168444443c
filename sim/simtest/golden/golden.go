// Package golden compares the output of a test with a stored file. Only tests import it.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package golden

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/diff"
)

var update = flag.Bool("update", false, "rewrite the golden files; read the difference before you commit it")

// Updating reports whether the tests run with -update.
func Updating() bool { return *update }

// Check fails the test with a diff if the file does not contain got. With -update, it writes the file instead.
func Check[T string | []byte](t testing.TB, file string, got T) {
	t.Helper()
	if *update {
		write(t, file, []byte(got))
		return
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Errorf("%v: run the test with -update to create the file", err)
		return
	}
	if difference := diff.Diff(file, want, "output", []byte(got)); difference != nil {
		t.Errorf("the output has changed. If it is right, run the test with -update.\n%s", difference)
	}
}

func write(t testing.TB, file string, content []byte) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, content, 0o644); err != nil {
		t.Fatal(err)
	}
}
