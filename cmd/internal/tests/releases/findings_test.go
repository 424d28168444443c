package releases

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
)

// chosenLeaders has the upgrade step for the files whose seed elects another leader, now that the nodes run
// during a fault.
var chosenLeaders = map[string]string{"first-quorum.yaml": "  - {at: 1h, chair: moscow}\n"}

// TestFindingsOfStress plays the files that `stress --out` of 0.6.0 wrote. Each expects the outcome
// that its fault causes, and some rest on the leaders that their seed elects.
func TestFindingsOfStress(t *testing.T) {
	if os.Getenv("PARLEY_RELEASES") == "" {
		t.Skip("NOT RUN: the findings that a release wrote (make releases)")
	}
	checkout, err := filepath.Abs("../../../..")
	check(t, err)
	u := user{build(t, checkout), t, t.TempDir()}
	files, err := filepath.Glob(filepath.Join(checkout, "cmd/internal/tests/releases/testdata/stress/*/*.yaml"))
	check(t, err)
	if len(files) == 0 {
		t.Fatal("no findings in testdata/stress")
	}
	hashes := map[string]bool{}
	for _, line := range lines(t, "testdata/stress/records.txt") {
		hashes[line] = true
	}
	for _, file := range files {
		written, err := os.ReadFile(file)
		check(t, err)
		written = bytes.Replace(written, []byte("script:\n"), []byte("script:\n"+chosenLeaders[filepath.Base(file)]), 1)
		checkWithoutFormat(u, filepath.Base(file), written)
		file = filepath.Join(u.folder, filepath.Base(file))
		check(t, os.WriteFile(file, edit.WithEarlierFormat(written), 0o600))
		out, errs, status := u.try("run", file, "--json")
		if status != 0 {
			t.Errorf("%s has the status %d\n%s", file, status, errs)
			continue
		}
		hash, _ := decode(t, out)[0].(map[string]any)["record_hash"].(string)
		if !hashes[filepath.Base(file)+" "+hash] {
			t.Errorf("%s has another record than with 0.6.0: %s", file, hash)
		}
	}
}
