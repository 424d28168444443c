//go:build unix

package cluster

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/scenarios"
)

func TestClusterOfNamesAsPeopleWriteThem(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	dir := t.TempDir()
	t.Cleanup(func() { _ = harness.ParleyCommand(t, dir, "down", "--data", "talks").Run() })
	run := func(args ...string) string {
		t.Helper()
		out, err := harness.ParleyCommand(t, dir, args...).CombinedOutput()
		if err != nil {
			t.Fatalf("%q: %v\n%s", args, err, out)
		}
		return string(out)
	}
	run("up", "New Delhi", "Sana'a", "Київ", "-d", "--data=talks")
	run("propose", "Minsk II", "--set", "buffer=20 km", "--as", "Sana'a", "--data=talks")
	run("consent", "Minsk II", "--as", "New Delhi,Київ", "--data=talks")
	run("backup", "-o", "b", "--data=talks")
	harness.WantText(t, run("record", "--keep", "k.yaml", "--data=talks"), "outcome matches the cluster's")
	harness.WantText(t, run("verify", "b"), "New Delhi", "Sana'a", "Київ")
	harness.WantText(t, run("run", "k.yaml"), "New Delhi", "Sana'a", "Київ", "in force")
}

func TestUpGoesOnWithAFolderOfFormat1(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	dir := t.TempDir()
	t.Cleanup(func() { _ = harness.ParleyCommand(t, dir, "down", "--data", "talks").Run() })
	_, file, _ := scenarios.Open("moscow-red-line")
	earlier := strings.Replace(string(file), "format: 2", "answers_wait: true", 1)
	if err := os.WriteFile(filepath.Join(dir, "old.yaml"), []byte(earlier), 0o600); err != nil || earlier == string(file) {
		t.Fatal("no file of format 1", err)
	}
	typed := typistIn(t, dir)
	typed(0, "up old.yaml -d --data talks")
	typed(0, "down --data talks")
	typed(0, "up moscow-red-line -d --data talks", "ready to record moves")
}
