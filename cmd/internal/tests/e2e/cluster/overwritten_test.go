//go:build unix

package cluster

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// keepData reads the data of a stopped node. The result writes it back in place, as cp does, which leaves no sign.
func keepData(t *testing.T, m harness.LocalCluster, id string) (putBack func()) {
	files := map[string][]byte{}
	for _, name := range []string{"raft.db", "committed"} {
		path := filepath.Join(m.Folder, id, "data", name)
		content, err := os.ReadFile(path)
		mustSucceed(t, err)
		files[path] = content
	}
	return func() {
		for path, content := range files {
			mustSucceed(t, os.WriteFile(path, content, 0o600))
		}
	}
}

func TestOverwrittenDataLosesNoMoveThatAStoppedNodeHasNoted(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	run := func(status int, args ...string) string {
		_, stderr := harness.RunParley(t, status, append(args, "--data", m.Folder)...)
		return stderr
	}
	run(0, "down")
	putBack := keepData(t, m, "south")
	run(0, "up", "--detach")
	m.Want(0, "crash isle")
	m.Want(0, "say promise --as north --wait 1m")
	run(0, "down")
	putBack()

	m.Want(0, "restart south isle", "north has noted", "To start north too", "parley up")
	m.Eventually(0, "status", "may have forgotten a write")
	run(0, "up", "--detach")
	m.Want(0, "record --at isle --wait 1m", "promise")
}
