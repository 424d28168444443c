//go:build !short

package cluster

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/host"
)

// filesIn returns the content and the time of each file below some directories.
func filesIn(t *testing.T, folders ...string) map[string]string {
	files := map[string]string{}
	for _, folder := range folders {
		mustSucceed(t, filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
			if err != nil {
				return err
			}
			info, err := entry.Info()
			if err != nil {
				return err
			}
			content, _ := os.ReadFile(path) // a directory has none
			files[path] = fmt.Sprint(info.ModTime(), string(content))
			return nil
		}))
	}
	return files
}

func TestAnUnreadableConfigDoesNotBlockTheOtherNodes(t *testing.T) {
	t.Parallel()
	m := upWith(t, "ash birch cedar")
	configs, err := host.Configs(m.Folder)
	mustSucceed(t, err)
	file := filepath.Join(m.Folder, "ash", host.ConfigFile)
	good, err := os.ReadFile(file)
	mustSucceed(t, err)
	t.Cleanup(func() { _ = os.WriteFile(file, good, 0o600) })
	m.Want(0, "isolate cedar")
	mustSucceed(t, os.WriteFile(file, nil, 0o600))
	m.Want(3, "say hello --as cedar --number 1 --wait 100ms", file, "UNKNOWN") // may have been recorded
	mustSucceed(t, os.WriteFile(file, good, 0o600))
	m.Want(0, "heal")
	mustSucceed(t, os.WriteFile(file, nil, 0o600))

	backup := filepath.Join(t.TempDir(), "backup")
	m.Want(0, "say hello --as birch", file, "RECORDED")
	m.Want(0, "status", file, "is leader")
	m.Want(0, "backup -o "+backup, file, filepath.Join("ash", "signing.key"))
	m.Want(2, "say hello --as ash", file, "To repair")
	m.Want(2, "say hello --as all", file, "To repair") // not just for the other two
	m.Want(2, "say hello", "ash", "no capital selected")
	told := inOwnProcess(m, 0, "down")
	harness.WantText(t, told, file, "stopped birch, cedar, ash")
	for _, config := range configs {
		if pid, err := config.PID(); pid != 0 || err != nil {
			t.Errorf("%s is still running, in process %d: %v", config.Capital, pid, err)
		}
	}
	for _, start := range []string{"up --detach", "restart"} {
		harness.WantText(t, inOwnProcess(m, 2, strings.Fields(start)...), file, "To repair")
		m.Want(0, "say meanwhile --as birch", "RECORDED")
		inOwnProcess(m, 0, "down")
	}
	for _, command := range []string{"status", "status --json", "plans", "say hello --as birch --wait 100ms"} {
		m.Want(2, command, file) // whatever else is wrong
	}
	m.Want(2, "plans --local --at ash", "ash's settings cannot be read")
	m.Want(0, "backup --local -o "+backup, "No record could be read for ash")
	if left, err := os.ReadFile(file); len(left) > 0 || err != nil {
		t.Errorf("the file was changed to %q: %v", left, err)
	}

	// Follow the advice.
	model := filepath.Join(m.Folder, "birch", host.ConfigFile)
	harness.WantText(t, told, "copy "+model)
	content, err := os.ReadFile(model)
	mustSucceed(t, err)
	for _, change := range regexp.MustCompile(`(?m)^ +("\w+"): (.*)$`).FindAllStringSubmatch(told, -1) {
		old := regexp.MustCompile(`(?m)^  ` + change[1] + `: ("\w*"|\{[^}]*\})`)
		content = old.ReplaceAll(content, []byte(change[1]+": "+change[2]))
	}
	mustSucceed(t, os.WriteFile(file, content, 0o600))
	inOwnProcess(m, 0, "up", "--detach")
	m.Want(0, "say again --as ash", "RECORDED")
}

func TestStatusMarksANodeThatMissedItsExpulsion(t *testing.T) {
	t.Parallel()
	m := upWith(t, "ash birch cedar --rule majority")
	m.Want(0, "chair birch")
	m.Want(0, "isolate ash")
	m.Want(0, "expel ash --as birch,cedar")
	m.Want(0, "propose truce --set buffer=12 --as birch")
	awaitVotersAt(t, filepath.Join(m.Folder, "birch"), 2)
	wantMarked := func(flags string) string {
		t.Helper()
		told := m.Eventually(0, "status "+flags, "ash - expelled", "No plans are shown")
		if strings.Contains(told, "1 of 3") {
			t.Errorf("the voters come from the expelled node: %s", told)
		}
		return told
	}
	wantMarked("--as ash") // the others reject its certificate

	m.Want(0, "crash birch cedar")
	stopped := []string{filepath.Join(m.Folder, "birch"), filepath.Join(m.Folder, "cedar")}
	before := filesIn(t, stopped...)
	harness.WantText(t, wantMarked(""), "parley plans --local", "parley status --local --at ash")
	m.Want(0, "plans --local", "truce")
	m.Eventually(0, "status --local --at ash", "ash - expelled", "not the cluster's")
	wantMarked("--local --data " + filepath.Join(m.Folder, "ash"))
	if st := m.Status(); st.Capitals[0].State != host.Expelled || st.ReadAt != "" {
		t.Errorf("in JSON, ash is %s, and the plans come from %q", st.Capitals[0].State, st.ReadAt)
	}
	if !maps.Equal(before, filesIn(t, stopped...)) {
		t.Error("the directories of the stopped nodes have changed")
	}
	inOwnProcess(m, 0, "down")
	m.Want(3, "status", "ash has been expelled")

	// If a log ends with the expulsion, that move may never have been committed.
	for _, folder := range stopped {
		cutLastConfiguration(t, filepath.Join(folder, "data"))
	}
	inOwnProcess(m, 0, "restart", "ash")
	if told := m.Eventually(0, "status --local", "ash may have been expelled"); strings.Contains(told, "ash - expelled") {
		t.Errorf("the expulsion is shown as a fact: %s", told)
	}
}

// awaitVotersAt waits until the Raft configuration of the node in a directory has some number of voters.
func awaitVotersAt(t *testing.T, folder string, count int) {
	config, err := host.LoadConfig(filepath.Join(folder, host.ConfigFile))
	mustSucceed(t, err)
	client, err := config.Client()
	mustSucceed(t, err)
	defer client.Close()
	own := client.Interfaces(host.Peer{Capital: config.Capital, API: config.API.Address()})
	harness.WaitUntil(t, "the voters have changed", func() bool {
		st, err := own.Status(t.Context())
		return err == nil && len(st.Voters) == count
	})
}

// cutLastConfiguration makes a stopped node's log end before the removal of a voter, if it has one.
func cutLastConfiguration(t *testing.T, data string) {
	stores, err := disk.Open(data, zap.NewNop())
	mustSucceed(t, err)
	defer func() { mustSucceed(t, stores.Close()) }()
	last, err := stores.Log.LastIndex()
	mustSucceed(t, err)
	for index := last; index > 1; index-- {
		var entry raft.Log
		mustSucceed(t, stores.Log.GetLog(index, &entry))
		if entry.Type == raft.LogConfiguration && len(raft.DecodeConfiguration(entry.Data).Servers) == 2 {
			mustSucceed(t, stores.Log.DeleteRange(index, last))
			return
		}
	}
}

func TestStatusWarnsOfAnUnreadableSetAsideRecord(t *testing.T) {
	t.Parallel()
	m := upWith(t, "ash birch cedar")
	aside := filepath.Join(m.Folder, "ash", "data.forked-1")
	mustSucceed(t, os.Mkdir(aside, 0o700))
	mustSucceed(t, os.WriteFile(filepath.Join(aside, "raft.db"), []byte("damaged"), 0o600))
	m.Eventually(0, "status", "cannot be read", aside)
	inOwnProcess(m, 0, "down")
	m.Want(3, "status", "cannot be read", aside)
	m.Want(3, "status --json", "warning", aside)

	// The steps after the loss of directories stay on lines of their own in the result of a move.
	mustSucceed(t, os.RemoveAll(filepath.Join(m.Folder, "birch")))
	mustSucceed(t, os.RemoveAll(filepath.Join(m.Folder, "cedar")))
	told := inOwnProcess(m, 3, "say", "hello", "--as", "ash")
	if steps := regexp.MustCompile(`(?m)^\d\. `).FindAllString(told, -1); len(steps) != 5 {
		t.Errorf("%d lines begin with a step, want 5:\n%s", len(steps), told)
	}
}
