package scripts

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// TestSweepUnderGNUParallel checks that GNU parallel can play a sweep in parts, as described in
// docs/scenarios/sweep.md. The merged parts must give the same summary as the whole sweep.
func TestSweepUnderGNUParallel(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: a sweep in many processes")
	}
	t.Parallel()
	parallel, err := exec.LookPath("parallel")
	if err != nil {
		t.Skip("NOT RUN: there is no GNU parallel (Debian package parallel)")
	}
	dir := t.TempDir()
	text, err := os.ReadFile("../../../../../sim/analysis/sweep/testdata/month.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "month.yaml"), text, 0o600); err != nil {
		t.Fatal(err)
	}
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(program, filepath.Join(dir, "parley")); err != nil { // with the name parley, the test binary runs main: see TestMain
		t.Fatal(err)
	}
	const sweep = "./parley sweep month.yaml --json --direct --runs 500 --vary seed --vary london.walk_away=3..12 "
	ctx, cancel := context.WithTimeout(t.Context(), harness.Timeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, "sh", "-ec", sweep+">whole; "+
		parallel+" --will-cite -j 2 '"+sweep+"--shard {}/4 --out shard-{}.jsonl' ::: 1 2 3 4 >/dev/null; "+
		"./parley sweep merge --json shard-*.jsonl >merged")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "HOME="+dir)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("playing the sweep, first as a whole and then in parts, failed: %v\n%s", err, out)
	}
	whole, err := os.ReadFile(filepath.Join(dir, "whole"))
	if err != nil {
		t.Fatal(err)
	}
	merged, err := os.ReadFile(filepath.Join(dir, "merged"))
	if err != nil || !bytes.Equal(whole, merged) {
		t.Errorf("the summary of the merged parts differs from that of the whole sweep (error: %v)\n got %s\nwant %s", err, merged, whole)
	}
}
