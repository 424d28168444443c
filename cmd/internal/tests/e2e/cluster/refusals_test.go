//go:build unix

package cluster

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestARefusedMoveIsNotLost(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "propose truce --set zone=wide --as isle")
	m.Want(1, "consent truc --as south", `did you mean "truce"?`)
	m.Want(1, "plan truc", `did you mean "truce"?`)
	m.Want(1, "plan truc --as isle", `did you mean "truce"?`)
	m.Want(0, "amend truce --set zone=narrow --version 1 --as south")
	m.Want(0, "plans --at north")
	m.Want(0, "crash north")
	m.Want(0, "restart north")
	refusal, _ := harness.RunParley(t, 1, "consent", "truce", "--json", "--data", filepath.Join(m.Folder, "north"))
	harness.WantText(t, refusal, "unseen")
	m.Want(1, "veto truce --as north --time 2020-01-01T00:00:00Z")
	if out := m.Want(0, "plan truce", "1 of the 3 consents needed"); strings.Contains(out, "not recorded") {
		t.Errorf("a refused move is called lost: %s", out)
	}
	m.Want(0, "record --keep "+filepath.Join(t.TempDir(), "s.yaml"), "2 moves and 1 fault.", "North's consent", "North's veto")

	m.Want(0, "crash north")
	m.Want(3, "consent truce --as north --wait 1s")
	m.Want(0, "plan truce", "North none consent not recorded; its node is not responding",
		"To retry North's consent", "parley restart", "parley consent truce --as north --version 2")

	record, _ := harness.RunParley(t, 0, "record", "--data", m.Folder, "--width", "80")
	columnOf := func(word string) int {
		before, _, _ := strings.Cut(record, word)
		return len(before) - strings.LastIndex(before, "\n")
	}
	if columnOf("zone: wide") < columnOf("WHAT") {
		t.Errorf("a detail begins left of WHAT:\n%s", record)
	}
}

func TestAdmitAndExpelSayWhatTheyDoToTheVote(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "admit dune --role belligerent --as north --new-folder "+filepath.Join(m.Folder, "dune"), "dune will not vote")
	m.Want(0, "admit dune --as south,isle")
	harness.RunParley(t, 0, "up", "--detach", "--data", m.Folder)
	for _, id := range []string{"dune", "north"} { // the first directory, and the first capital of the charter
		m.Want(0, "say hello --as "+id)
		m.Want(0, "slow "+id+" --by 1ms")
		out := m.Want(0, "expel "+id+" --as south")
		if warns := strings.Contains(out, "can no longer be met"); warns != (id == "north") {
			t.Errorf("only north has a vote, but expel %s prints: %s", id, out)
		}
		m.Want(0, "expel "+id+" --as "+map[string]string{"dune": "north,isle", "north": "isle"}[id])
		m.Want(0, "say goodbye --as all", "South", "Isle")
	}
	m.Want(0, "record --keep "+filepath.Join(t.TempDir(), "s.yaml"), "15 moves and 2 faults.")

	view := harness.StartParley(t, "view", "--data", m.Folder, "--no-open")
	response, err := http.Get(view.Address())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	if page, err := io.ReadAll(response.Body); err != nil || !strings.Contains(string(page), "--as south") {
		t.Errorf("the page suggests no move by south, the first remaining capital (error: %v)", err)
	}
}

func TestACapitalIsExpelledDuringAPartition(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "lima", "quito", "bogota", "caracas")
	wantNone := func(out string, phrases ...string) {
		t.Helper()
		for _, phrase := range phrases {
			if strings.Contains(out, phrase) {
				t.Errorf("unexpected %q in: %s", phrase, out)
			}
		}
	}
	m.Want(0, "propose river --set zone=wide --as lima")
	m.Want(0, "consent river --as quito,bogota")
	m.Want(0, "object river --as caracas")
	m.Want(0, "partition lima,quito,bogota caracas")
	m.Want(3, "consent river --as caracas --wait 2s")
	m.Want(0, "expel caracas --as lima,quito,bogota")
	wantNone(m.Want(1, "consent river --as caracas --wait 2s", "has been expelled"), "quorum", "kill", "still counts")
	wantNone(m.Want(0, "plan river", "expelled")+m.Want(0, "plans"), "To retry", "expelled; now expelled")
	m.Want(0, "heal")
	m.Want(1, "consent river --as caracas")
	wantNone(m.Eventually(0, "status", "has been expelled", "still counted by the voting rule"), "is expelled:", "waits for Caracas")
	m.Want(0, "propose lake --set zone=wide --as lima", "too few capitals")
	file := filepath.Join(t.TempDir(), "s.yaml")
	m.Want(0, "record --keep "+file, "outcome matches the cluster's", "Caracas's consent")
	saved, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	harness.WantText(t, string(saved), "# Omitted moves", "excluding moves", "Caracas's consent")
	harness.RunParley(t, 0, "down", "--data", m.Folder)
	m.Want(3, "status", "may include expelled capitals")
}

func TestASecondUpIsRefusedOnlyByDev(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	up := func(args ...string) *harness.Process {
		p := harness.StartParley(t, append([]string{"up", "--no-page", "--data", m.Folder}, args...)...)
		p.WaitFor("Ctrl-C")
		return p
	}
	dev := up("--dev", "north", "south", "isle")
	m.Want(0, "crash isle")
	_, refusal := harness.RunParley(t, 3, "up", "--detach", "--data", m.Folder)
	harness.WantText(t, refusal, "already running")
	dev.Interrupt()
	dev.WaitForExit(0)

	first := up()
	m.Want(0, "partition north,south isle")
	m.Want(0, "crash isle")
	out, notices := harness.RunParley(t, 0, "up", "--detach", "--data", m.Folder)
	harness.WantText(t, out+notices, "healed", "Restarted: isle", "all nodes stop when it exits")
	m.Want(0, "crash isle")
	second, third := up(), up()
	second.Interrupt()
	second.WaitForExit(0)
	m.Want(0, "say hello --as isle")
	first.Interrupt()
	first.WaitForExit(0)
	third.WaitForExit(0)
	m.Want(3, "status", "The cluster is stopped")
}
