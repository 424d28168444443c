package cluster

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// keeper is a user who keeps the signing keys and a backup, and does only what Parley prints.
type keeper struct {
	harness.LocalCluster
	t       *testing.T
	members []string
	keys    map[string][]byte
	backup  string
}

func newKeeper(t *testing.T, m harness.LocalCluster, members ...string) *keeper {
	k := &keeper{m, t, members, map[string][]byte{}, filepath.Join(t.TempDir(), "kept.backup")}
	m.Want(0, "backup -o "+k.backup)
	for _, id := range members {
		k.keys[id] = k.read(id, "signing.key")
	}
	return k
}

func (k *keeper) read(names ...string) []byte {
	content, err := os.ReadFile(filepath.Join(k.Folder, filepath.Join(names...)))
	mustSucceed(k.t, err)
	return content
}

func (k *keeper) put(id, name string, content []byte) {
	mustSucceed(k.t, os.MkdirAll(filepath.Join(k.Folder, id), 0o700))
	mustSucceed(k.t, os.WriteFile(filepath.Join(k.Folder, id, name), content, 0o600))
}

func (k *keeper) lose(names ...string) {
	k.t.Logf("lost: %q", names)
	mustSucceed(k.t, os.RemoveAll(filepath.Join(k.Folder, filepath.Join(names...))))
}

func (k *keeper) movesIn(file string) uint64 {
	content, err := os.ReadFile(file)
	mustSucceed(k.t, err)
	b, err := record.ReadBackup(bytes.NewReader(content))
	mustSucceed(k.t, err)
	return b.Info.Sequence
}

func (k *keeper) run(words ...string) (output string, ok bool) {
	out, err := exec.Command("sh", "-c", strings.Join(words, " ")).CombinedOutput()
	k.t.Logf("$ %s\n%s", strings.Join(words, " "), out)
	return string(out), err == nil
}

// comeBack follows the advice of parley up until there is none.
func (k *keeper) comeBack() {
	for range 5 {
		told, ok := k.run("parley up --detach --data", k.Folder)
		if ok && !strings.Contains(told, "missing") {
			return
		}
		k.follow(told, !ok)
	}
	k.t.Fatal("the advice does not lead back to a whole cluster")
}

var advisedKey = regexp.MustCompile(`([a-z]+)/signing\.key`)

// follow takes the steps of some advice, except for the start. If one is refused, it follows the refusal instead.
func (k *keeper) follow(told string, hasFailed bool) {
	if _, steps, found := strings.Cut(told, "\n1. "); !hasFailed && found {
		told, _, _ = strings.Cut(steps, "ready to record")
	} else if !hasFailed {
		told = strings.Join(advisedKey.FindAllString(told, -1), " ")
	}
	for _, match := range advisedKey.FindAllStringSubmatch(told, -1) {
		if key := k.keys[match[1]]; key != nil {
			k.put(match[1], "signing.key", key)
		}
	}
	mayUseBackup := strings.Contains(told, "a backup with later moves")
	isBackupLater := mayUseBackup && !strings.Contains(told, "parley backup") && k.isBackupLater()
	for _, command := range harness.PrintedCommands(told) {
		words := strings.Fields(command)
		verb, last := words[1], words[len(words)-1]
		if verb == "up" || verb == "restart" {
			continue
		}
		if hasSource := verb == "init" || verb == "restore"; hasSource && (isBackupLater || words[2] == "BACKUP") {
			words[2] = k.backup
		}
		if verb == "restore" && isBackupLater && strings.Contains(told, "and add --force") {
			words = append(words, "--force")
		}
		out, ok := k.run(words...)
		switch {
		case !ok && out == told:
			k.t.Fatal("the advice repeats itself")
		case !ok:
			k.follow(out, true)
			return
		case verb == "backup":
			isBackupLater = mayUseBackup && k.movesIn(k.backup) > k.movesIn(words[slices.Index(words, "-o")+1])
		case verb == "init":
			k.Folder = last
			k.t.Cleanup(func() { k.run("parley down --data", last) })
			for id, key := range k.keys {
				k.put(id, "signing.key", key)
			}
		}
	}
}

func (k *keeper) isBackupLater() bool {
	file := filepath.Join(k.t.TempDir(), "left.backup")
	k.Want(0, "backup --local -o "+file)
	return k.movesIn(k.backup) > k.movesIn(file)
}

// wantWhole checks that every member can move, and has these statements.
func (k *keeper) wantWhole(statements ...string) {
	for _, id := range k.members {
		k.Want(0, "say back --as "+id)
		k.Want(0, "record --at "+id, statements...)
	}
}

// TestEveryLostDirectoryHasAWayBack deletes random directories, and follows the printed advice. Then every member
// must be able to move, and no move of the backup or of a surviving member's record may be missing.
func TestEveryLostDirectoryHasAWayBack(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	cases := uint64(1)
	if depth.IsFull() {
		cases = 20
	}
	for seed := range cases {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			loseAndComeBack(t, rand.New(rand.NewPCG(seed, 1)))
		})
	}
}

func loseAndComeBack(t *testing.T, r *rand.Rand) {
	all := []string{"north", "south", "isle"}
	m := upWith(t, strings.Join(all, " "))
	pick := func(ids []string) string { return ids[r.IntN(len(ids))] }
	if r.IntN(2) == 0 {
		inOwnProcess(m, 0, "admit", "oslo", "--as", "all", "--wait", harness.Timeout.String())
		all = append(all, "oslo")
	}
	members := slices.Clone(all)
	if r.IntN(3) == 0 {
		i := r.IntN(len(members))
		m.Want(0, "expel "+members[i]+" --as all")
		members = slices.Delete(members, i, i+1)
		harness.WaitUntil(t, "the expelled node has lost its vote", func() bool {
			votesStill := func(x host.Machine) bool { return x.Votes && x.ID == all[i] }
			return !slices.ContainsFunc(m.Status().Capitals, votesStill)
		})
	}
	if r.IntN(3) == 0 {
		m.Want(0, "rotate key --as "+pick(members))
	}
	current := slices.Clone(members)
	if len(members) > 2 && r.IntN(3) == 0 { // this node's record is older than the backup
		i := r.IntN(len(members))
		m.Want(0, "crash "+members[i])
		current = slices.Delete(current, i, i+1)
	}
	m.Want(0, "say saved --as "+pick(current))
	k := newKeeper(t, m, members...)
	m.Want(0, "say later --as "+pick(current))
	for _, id := range current {
		m.Want(0, "record --at "+id, "“later”")
	}

	r.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	hit := all[:1+r.IntN(len(all))]
	t.Logf("members: %s; up to date: %s", members, current)
	if r.IntN(2) == 0 {
		inOwnProcess(m, 0, "down")
	} else {
		m.Want(0, "crash "+strings.Join(hit, " "))
	}
	for _, id := range hit {
		k.lose(id, pick([]string{"", "", "data"}))
	}
	if len(hit) == len(all) && r.IntN(2) == 0 {
		k.lose()
	} else if r.IntN(4) == 0 {
		k.lose("ca")
	}
	k.comeBack()
	want := []string{"“saved”"}
	if slices.ContainsFunc(current, func(id string) bool { return !slices.Contains(hit, id) }) {
		want = append(want, "“later”")
	}
	k.wantWhole(want...)
}
