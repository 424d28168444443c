package cluster

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func mustSucceed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// fingerprint lists a cluster's processes and files, except the files that a running node writes by itself.
func fingerprint(t *testing.T, folder string) string {
	t.Helper()
	configs, err := host.Configs(folder)
	mustSucceed(t, err)
	var lines strings.Builder
	changing := map[string]bool{}
	for _, config := range configs {
		pid, err := config.PID()
		mustSucceed(t, err)
		fmt.Fprintln(&lines, config.Capital, pid)
		changing[config.DataFolder()] = pid != 0
		changing[filepath.Join(config.Folder(), host.LogFile)] = pid != 0
		changing[filepath.Join(config.Folder(), host.FoundedFile)] = pid != 0
	}
	mustSucceed(t, filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err == nil && entry.IsDir() && changing[path]:
			return fs.SkipDir
		case err != nil || entry.IsDir() || changing[path]:
			return err
		}
		content, err := os.ReadFile(path)
		fmt.Fprintf(&lines, "%s %x\n", path, sha256.Sum256(content))
		return err
	}))
	return lines.String()
}

func TestRefusedUpChangesNothing(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	for _, seed := range depth.Seeds(uint64(3)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			ids := []string{"north", "south", "isle"}
			m := harness.UpDetached(t, ids...)
			harness.AwaitApplied(t, m.Folder)
			r.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
			faults := []string{"isolate %s", "slow %s --by 5ms", "drop %s --rate 1%%"}
			m.Want(0, fmt.Sprintf(faults[r.IntN(len(faults))], ids[r.IntN(len(ids))]))
			m.Want(0, "crash "+ids[0])
			file := filepath.Join(m.Folder, "..", "faults.yaml")
			source, err := os.ReadFile(file)
			mustSucceed(t, err)
			mustSucceed(t, os.WriteFile(file, []byte(strings.Replace(string(source), "zone: wide", "zone: narrow", 1)), 0o600))
			refuse := func(status int, args ...string) {
				t.Helper()
				if r.IntN(2) == 0 {
					args = append(args, "--detach")
				}
				before := fingerprint(t, m.Folder)
				harness.RunParley(t, status, append([]string{"up", "--data", m.Folder}, args...)...)
				if after := fingerprint(t, m.Folder); after != before {
					t.Fatalf("up %v was refused, but changed\n%s\ninto\n%s", args, before, after)
				}
			}
			refuse(2, file, "--chaos")
			refuse(2, file, "--dev")
			refuse(2, "other", "names")
			refuse(2, "twice", "twice", "--fresh")

			c, _ := openCluster(t, m.Folder)
			taken, err := net.Listen("tcp", configOf(c, ids[0]).Raft.Listen)
			mustSucceed(t, err)
			refuse(3, file)
			mustSucceed(t, taken.Close())

			sendSignal(t, configOf(c, ids[1]), sigStop) // it could not confirm that its links are healed
			refuse(3, file)

			m.Want(0, "crash "+ids[1])
			for _, id := range ids[:2] {
				mustSucceed(t, os.RemoveAll(filepath.Join(m.Folder, id)))
			}
			refuse(3, file)
			harness.RunParley(t, 0, "down", "--data", m.Folder)
			refuse(3, file)
		})
	}
}

func TestStoppedClusterCanBeRead(t *testing.T) {
	t.Parallel()
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "propose truce --as isle")
	harness.AwaitApplied(t, m.Folder)
	running := map[string]string{}
	for _, read := range []string{"record", "record --from 2 --json", "plans", "plan truce --as south", "plan truce --json --at isle"} {
		running[read] = m.Want(0, read)
	}
	harness.RunParley(t, 0, "down", "--data", m.Folder)
	before := fingerprint(t, m.Folder)
	const doubt = "may not be committed"
	for read, want := range running {
		m.Want(3, read, "The cluster is stopped", "--local")
		if got := m.Want(0, read+" --local", want); strings.Contains(got, doubt) || strings.Contains(got, "not responding") {
			t.Errorf("%s reports a problem: %s", read, got)
		}
	}
	if got := m.Want(1, "plan other --local --as south"); strings.Contains(got, "without --local") {
		t.Errorf("the advice cannot work on a stopped cluster: %s", got)
	}
	if after := fingerprint(t, m.Folder); after != before {
		t.Errorf("reading changed\n%s\ninto\n%s", before, after)
	}
	for _, id := range []string{"north", "south"} {
		mustSucceed(t, os.RemoveAll(filepath.Join(m.Folder, id)))
	}
	m.Want(0, "record --local", "wide", doubt)

	// The advice for missing directories works.
	_, refusal := harness.RunParley(t, 3, "up", "--data", m.Folder, "--detach")
	harness.WantText(t, refusal, "quorum", "--without north,south")
	harness.RunParley(t, 0, "restore", m.Folder, "--data", m.Folder, "--without", "north,south")
	harness.RunParley(t, 0, "up", "--data", m.Folder, "--detach")
}

func TestForegroundUpOnADetachedCluster(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "expel north --as south,isle")
	m.Want(0, "isolate south")
	m.Want(0, "crash isle")
	up := harness.StartParley(t, "up", "--data", m.Folder, "--no-page")
	for _, want := range []string{"Restarted: isle", "truce --as south", "another terminal", "leaves the nodes running"} {
		up.WaitFor(want)
	}
	up.Interrupt()
	up.WaitForExit(0)
	harness.WantText(t, up.Stderr.String(), "healed")
	m.Want(0, "say hello --as south,isle")
}

func TestAdviceWithoutADataFlag(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	run := func(status int, args ...string) string {
		p := harness.StartCommand(t, harness.ParleyCommand(t, dir, args...))
		p.WaitForExit(status)
		return p.Stderr.String()
	}
	for _, command := range []string{"status", "down"} {
		harness.WantText(t, run(2, command), `"parley up north south isle"`)
	}
	folder := filepath.Join("parley-data", "talks")
	run(0, "init", "lost-veto", "-o", folder)
	harness.WantText(t, run(2, "restore", "b.backup", "--force", "--without", "a,b"),
		"parley restore b.backup --without a,b --force --data "+folder)
}
