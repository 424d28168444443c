package cluster

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/disk"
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

func TestAStoppedClusterKnowsItsMembersWithoutAReplay(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upWith(t, "ash birch cedar dale")
	m.Want(0, "expel dale --as all")
	m.Eventually(0, "status", "2 of 3 voting nodes")
	harness.AwaitApplied(t, m.Folder)
	inOwnProcess(m, 0, "down")
	for _, id := range []string{"ash", "birch", "cedar"} { // without the founding, no replay can find the expulsion
		editLog(t, filepath.Join(m.Folder, id, "data"), func(log raft.LogStore) {
			var entry raft.Log
			for index := uint64(1); entry.Type != raft.LogCommand || entry.Data == nil; index++ {
				mustSucceed(t, log.GetLog(index, &entry))
			}
			entry.Type = raft.LogNoop
			mustSucceed(t, log.StoreLog(&entry))
		})
	}
	m.Want(3, "status", "dale has been expelled, according to the record of the stopped node")
}

// Raft's configuration also lacks a candidate, and a member that was admitted just before the stop.
func TestAStoppedClusterTakesNoOtherCapitalForExpelled(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upWith(t, "ash birch cedar dale")
	m.Want(0, "expel dale --as all")
	m.Eventually(0, "status", "2 of 3 voting nodes")
	m.Want(0, "crash dale")
	inOwnProcess(m, 0, "admit", "dale", "--as", "all")
	harness.AwaitApplied(t, m.Folder)
	inOwnProcess(m, 0, "down")
	for _, id := range []string{"ash", "birch", "cedar", "dale"} {
		editLog(t, filepath.Join(m.Folder, id, "data"), func(log raft.LogStore) {
			last, err := log.LastIndex()
			mustSucceed(t, err)
			for index, hasLeft := uint64(1), false; index <= last; index++ {
				var entry raft.Log
				if mustSucceed(t, log.GetLog(index, &entry)); entry.Type != raft.LogConfiguration {
					continue
				}
				if hasLeft {
					mustSucceed(t, log.DeleteRange(index, last))
					return
				}
				hasLeft = len(raft.DecodeConfiguration(entry.Data).Servers) == 3
			}
		})
	}
	wantNone := func() {
		t.Helper()
		if told := m.Want(3, "status"); strings.Contains(told, "been expelled") {
			t.Errorf("nobody is expelled, but: %s", told)
		}
	}
	wantNone()
	inOwnProcess(m, 0, "restart")
	inOwnProcess(m, 0, "admit", "elm", "--as", "ash")
	inOwnProcess(m, 0, "down")
	wantNone()
}

func editLog(t *testing.T, data string, edit func(raft.LogStore)) {
	stores, err := disk.Open(data, zap.NewNop())
	mustSucceed(t, err)
	defer func() { mustSucceed(t, stores.Close()) }()
	edit(stores.Log)
}
