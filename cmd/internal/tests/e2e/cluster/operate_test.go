//go:build unix

package cluster

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestStatusShowsRaftAndWatches(t *testing.T) {
	t.Parallel()
	m := harness.UpDetached(t, "north")
	before := m.Status().Capitals[0]
	watch := harness.StartParley(t, "status", "--watch", "--json", "--data", m.Folder)
	watch.WaitFor(fmt.Sprintf(`"last_index":%d,`, before.LastIndex))
	m.Want(0, "say hello")
	next := before.LastIndex + 1
	watch.WaitFor(fmt.Sprintf(`"raft_term":%d,"last_index":%d,"commit_index":%[2]d`, before.RaftTerm, next))
	m.Eventually(0, "status", "API TERM LAST COMMIT", fmt.Sprintf("%s %d %d %[3]d", strings.TrimPrefix(before.API, "https://"), before.RaftTerm, next))
	harness.RunParley(t, 0, "down", "--data", m.Folder)
	watch.WaitFor(`"state":"down"`)
	watch.Interrupt()
	watch.WaitForExit(0)
	if len(slices.Compact(slices.Clone(watch.Output))) != len(watch.Output) {
		t.Errorf("a status was printed again, although nothing had changed: %q", watch.Output)
	}
}

func TestSlowAndDropOnACluster(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "chair north")
	m.Want(2, "slow north south", "missing --by")
	m.Want(2, "drop north south --rate 300%", "invalid rate")
	m.Want(0, "slow north south --by 20ms", "Now delayed by 20ms: north | south.")
	m.Want(0, "drop {from: south, to: isle} --rate 0.25", "Links dropping 25% of messages: from south to isle.")
	m.Want(0, "crash south")
	m.Want(0, "restart", "Links delayed by 20ms: north | south.", "from south to isle")
	m.Want(0, "heal north south")
	if out := m.Eventually(0, "status", "from south to isle"); strings.Contains(out, "delayed") {
		t.Errorf("the healed line is still slow: %s", out)
	}

	// Both really hinder the messages.
	m.Want(0, "drop isle --rate 100%", "Cannot reach a quorum to commit moves: isle.")
	m.Want(0, "heal")
	m.Eventually(0, "slow isle --by 1h")
	m.Eventually(3, "say late --as isle", "Links delayed by 1h", "parley heal")
	harness.RunParley(t, 0, "up", "--detach", "--data", m.Folder)
	if out := m.Want(0, "status"); strings.Contains(out, "Links") {
		t.Errorf("parley up has left faults: %s", out)
	}
}

// TestAReadWithoutACapitalIsNobodys has North read one text, and somebody else the next.
func TestAReadWithoutACapitalIsNobodys(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.UpDetached(t, "north", "south")
	m.Want(0, "propose truce --as south --no-consent")
	m.Want(0, "plan truce --as north", "wide")
	m.Want(0, "amend truce --set zone=narrow --as south")
	harness.AwaitApplied(t, m.Folder)
	for _, read := range []string{"plan truce", "plan truce --at north", "plan truce --json --local", "plans", "status"} {
		m.Want(0, read, "truce")
	}
	m.Want(1, "plan nothing", `plan "nothing" not found`)
	m.Want(1, "consent truce --as north", "current version is 2")
	m.Want(0, "plan truce --as north", "narrow")
	m.Want(0, "consent truce --as north", "consents to v2")
}
