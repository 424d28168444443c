//go:build unix

package cluster

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestADamagedNodeDoesNotStopTheOthers(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	damage := func(id string) {
		if err := os.Truncate(filepath.Join(m.Folder, id, "data", "raft.db"), 9000); err != nil {
			t.Fatal(err)
		}
	}
	up := func() string {
		_, stderr := harness.RunParley(t, 3, "up", "--detach", "--data", m.Folder)
		return stderr
	}
	m.Want(0, "say hello --as north")
	harness.RunParley(t, 0, "down", "--data", m.Folder)
	for _, id := range []string{"north", "south", "isle"} {
		log, err := os.ReadFile(filepath.Join(m.Folder, id, "node.log"))
		if line := regexp.MustCompile(`\terror\t.*failed to decode.*`).Find(log); err != nil || line != nil {
			t.Errorf("after a normal stop, %s has logged %q (error: %v)", id, line, err)
		}
	}

	damage("north")
	harness.WantText(t, up(), "damaged", "running without north")
	m.Want(0, "say again --as isle")
	m.Want(0, "crash south")
	m.Want(3, "restart", "north", "damaged", "Restarted: south")
	m.Want(0, "say still --as isle --wait 1m")

	harness.RunParley(t, 0, "down", "--data", m.Folder)
	if err := os.Remove(filepath.Join(m.Folder, "north", "capital.crt")); err != nil {
		t.Fatal(err)
	}
	harness.WantText(t, up(), "capital.crt", "running without north")
	m.Want(0, "crash south")
	m.Want(3, "restart", "capital.crt", "Restarted: south")

	harness.RunParley(t, 0, "down", "--data", m.Folder)
	damage("south")
	harness.WantText(t, up(), "no quorum without north and south", "Started: isle")
	m.Want(0, "record --local --at isle", "hello")
}
