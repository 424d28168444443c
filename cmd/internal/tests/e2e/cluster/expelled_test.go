package cluster

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
)

func TestNoCommandChoosesAnExpelledNode(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upWith(t, "ash birch cedar")
	m.Want(0, "chair birch")
	m.Want(0, "isolate ash") // so its node never hears of the expulsion
	m.Want(0, "expel ash --change-voters --as all")
	m.Want(0, "propose truce --set buffer=12 --as all")
	m.Eventually(0, "terms --local --at birch", "buffer")
	for _, read := range []string{"terms", "plans", "plan truce", "record", "status"} {
		m.Want(0, read+" --local", "truce")
	}
	file := filepath.Join(t.TempDir(), "backup")
	m.Want(0, "backup --local --at ash -o "+file, "stored by ash")
	m.Want(0, "backup --local -o "+file, "stored by birch")
	verified, _ := harness.RunParley(t, 0, "verify", file, "--data", m.Folder)
	harness.WantText(t, verified, "matches birch's record")
	m.Want(0, "snapshot", "birch's node")

	m.Want(0, "crash birch cedar")
	m.Want(0, "terms --local", "buffer", "reading from disk")
	m.Want(3, "backup --local -o "+file, "expelled", "--at ash")
}

func TestExpelAdvisesWhatIsLeftToDo(t *testing.T) {
	t.Parallel()
	m := upWith(t, "ash birch cedar dale")
	m.Want(0, "expel dale --change-voters --as ash")
	const advice = "expel dale --change-voters --as birch,cedar"
	m.Want(2, "expel dale --as all", advice)
	m.Want(0, advice, "Dale is expelled")

	m.Want(0, "expel cedar --as ash", "Once it is expelled")
	last := m.Want(0, "expel cedar --as birch", "Cedar is expelled")
	harness.WantText(t, last, "expel cedar --change-voters --as ash,birch")
	if strings.Contains(last, "Once it is") {
		t.Errorf("cedar is expelled already, but: %s", last)
	}
}

func TestUpLeavesAnExpelledNodeDown(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upWith(t, "ash birch cedar")
	m.Want(0, "expel ash --change-voters --as all")
	m.Eventually(0, "status", "2 of 2 voting nodes")
	harness.AwaitApplied(t, m.Folder)
	harness.RunParley(t, 0, "down", "--data", m.Folder)
	for _, cluster := range []string{"stopped", "running"} {
		harness.RunParley(t, 0, "up", "--detach", "--data", m.Folder)
		config, err := host.LoadConfig(filepath.Join(m.Folder, "ash", host.ConfigFile))
		mustSucceed(t, err)
		if pid, err := config.PID(); pid != 0 || err != nil {
			t.Fatalf("up on a %s cluster has started the expelled node: PID %d, error %v", cluster, pid, err)
		}
	}
	m.Want(0, "say hello --as birch")
}
