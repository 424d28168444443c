//go:build unix

package cluster

import (
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
)

func TestUpWithVotingRule(t *testing.T) {
	t.Parallel()
	w := harness.NewWorkplace(t, "north", "south", "isle")
	const names, needs = "north south isle ", "2 of 3 consents within 3 days; South can veto"
	up := func(flags string) string {
		return strings.Join(strings.Fields(w.Up("talks", strings.Fields(names+flags)...)), " ")
	}
	refused := func(args, want string) {
		t.Helper()
		_, stderr := harness.RunParley(t, 2, append(strings.Fields("up -d "+args), "--data", w.Path("talks"))...)
		harness.WantText(t, stderr, want)
	}
	refused(names+"--veto moscow", "moscow")
	refused(names+"--rule sometimes", "sometimes")
	refused(names+"--window soon", "soon")
	refused("lost-veto --rule majority", "--rule needs a list of capitals")
	if host.IsConference(w.Path("talks")) {
		t.Fatal("a refused command has created a cluster")
	}

	harness.WantText(t, up("--rule majority --veto south --window 3d"), needs, "awaits all votes")
	m := w.At("talks")
	m.Want(0, "propose truce --set zone=wide --as north")
	m.Want(0, "consent truce --as isle")
	w.Down("talks")
	before, file, err := host.Scenario(m.Folder)
	w.Check(err)
	refused(names+"--rule unanimous", "cannot change --rule for")
	refused(names+"--rule majority --veto south,isle --window 5d", "cannot change --veto and --window for")
	refused("north south --rule majority", "already contains the cluster")
	refused(names+"--fresh --veto moscow", "moscow")
	m.Want(3, "record", "no node is running")

	for _, flags := range []string{"", "--veto South --window 72h", "--rule majority"} {
		harness.WantText(t, up(flags), needs)
	}
	m.Want(0, "veto truce --as south", "blocked by South")
	if after, _ := os.ReadFile(file); string(after) != string(before) {
		t.Errorf("the cluster's scenario has changed from\n%s\nto\n%s", before, after)
	}
}
