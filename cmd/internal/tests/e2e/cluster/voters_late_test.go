//go:build unix && !short

package cluster

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/terms"
)

func TestTheVotersChangeIfAllAsk(t *testing.T) {
	t.Parallel()
	m := upWith(t, "ash birch cedar dale")
	m.Want(0, "expel dale --as ash")
	if out := m.Want(0, "expel dale --change-voters --as all", "New plans need: 3 of 3"); strings.Contains(out, "Not all") {
		t.Errorf("all have asked, but: %s", out)
	}
	m.Want(0, "propose truce --set buffer=20 --as all", "ADOPTED")

	for i, flags := range []string{"--change-voters", "--votes-like ash"} {
		id := []string{"elm", "fir"}[i]
		inOwnProcess(m, 0, "admit", id, "--change-voters=false", "--as", "birch")
		inOwnProcess(m, 0, strings.Fields("admit "+id+" --as all "+flags)...)
		m.Want(0, "propose plan-"+id+" --set x=1 --as ash")
		wantPlan(m, "plan-"+id, terms.Open, 4+i)
	}
}

func TestNobodyElseIsMadeToChangeTheVoters(t *testing.T) {
	t.Parallel()
	m := upWith(t, "ash birch cedar dale")
	m.Want(0, "expel dale --as ash")
	out := inOwnProcess(m, 0, "expel", "dale", "--change-voters", "--as", "birch,cedar")
	harness.WantText(t, out, "The voters have not changed yet", "Not yet agreed: ash.")
	m.Want(0, "propose before --set x=1 --as ash")
	wantPlan(m, "before", terms.Open, 4)
	pasteAll(t, ".", out)
	m.Want(0, "propose after --set x=1 --as ash")
	wantPlan(m, "after", terms.Open, 3)

	m.Want(0, "expel cedar --as ash")
	stdout, stderr := harness.RunParley(t, 0, "expel", "cedar", "--change-voters", "--as", "birch", "--json", "--data", m.Folder)
	if !json.Valid([]byte(stdout)) {
		t.Errorf("one capital's command has not printed one JSON value: %s", stdout)
	}
	harness.WantText(t, stderr, "expel cedar --change-voters --as ash ")
}

func TestStatusSeesTheQuorumOfAnExpelledLeader(t *testing.T) {
	t.Parallel()
	m := upWith(t, "a b c")
	m.Want(0, "chair a")
	m.Want(0, "expel a --change-voters --as b")
	m.Want(0, "crash b")
	m.Want(0, "expel a --change-voters --as c")
	m.Want(0, "propose truce --set x=1 --as c")
	if out := m.Want(0, "status", "One more failure would lose the quorum"); strings.Contains(out, "No leader") {
		t.Errorf("the cluster commits, but: %s", out)
	}
}
