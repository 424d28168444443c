package cluster

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// keepData reads the data of stopped nodes. The result writes it back in place, as cp does, which leaves no sign.
func keepData(t *testing.T, m harness.LocalCluster, ids ...string) (putBack func()) {
	files := map[string][]byte{}
	for _, id := range ids {
		for _, name := range []string{"raft.db", "committed"} {
			path := filepath.Join(m.Folder, id, "data", name)
			content, err := os.ReadFile(path)
			mustSucceed(t, err)
			files[path] = content
		}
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
	run := func(args ...string) { harness.RunParley(t, 0, append(args, "--data", m.Folder)...) }
	run("down")
	putBack := keepData(t, m, "south")
	run("up", "--detach")
	m.Want(0, "crash isle")
	m.Want(0, "say promise --as north --wait 1m")
	run("down")
	putBack()

	m.Want(0, "restart south isle", "north has noted", "To start north too", "parley up")
	m.Eventually(0, "status", "may have forgotten a write")
	run("up", "--detach")
	m.Want(0, "record --at isle --wait 1m", "promise")
}
