package cluster

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
)

func TestStatusShowsAllCapitals(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	m.Do(0, "propose", "truce", "--as", "kyiv")
	var st struct {
		Leader   string
		RaftTerm uint64 `json:"raft_term"`
		Capitals []struct {
			ID, Role, API, Raft, Data, State string
			PID                              int
			AppliedIndex                     uint64 `json:"applied_index"`
			StateHash                        string `json:"state_hash"`
		}
		Plans []struct{ ID, Outcome string }
	}
	harness.AwaitApplied(t, m.Folder)
	m.Read(&st, 0, "status")
	if st.Leader == "" || st.RaftTerm == 0 || len(st.Capitals) != 3 || len(st.Plans) != 1 || st.Plans[0].Outcome != "open" {
		t.Fatalf("parley status: got %+v, want a leader, a Raft term, 3 capitals and one open plan", st)
	}
	for i, id := range []string{"kyiv", "london", "moscow"} {
		c := st.Capitals[i]
		if c.ID != id || c.PID != os.Getpid() || c.StateHash != st.Capitals[0].StateHash || c.StateHash == "" ||
			c.Raft == "" || c.API == "" || c.Data == "" || c.Role == "" || (c.State == "leader") != (c.ID == st.Leader) || c.AppliedIndex == 0 {
			t.Errorf("parley status: got %+v, want %s in process %d, with the state hash %q and no empty field; the leader is %s", c, id, os.Getpid(), st.Capitals[0].StateHash, st.Leader)
		}
	}
	harness.WantText(t, m.Do(0, "leader").Out, st.Leader)
	to := "kyiv"
	if st.Leader == to {
		to = "moscow"
	}
	harness.WantText(t, m.Do(0, "chair", to, "--as", "london").Out, to+" is now the Raft leader (previously "+st.Leader)
	m.Stop("london")
	text := m.Do(0, "status", "--as", "kyiv", "--verbose").Out
	for end := time.Now().Add(harness.Timeout); !strings.Contains(text, "Version test: kyiv, moscow") && time.Now().Before(end); { // who answers late counts as down
		text = m.Do(0, "status", "--as", "kyiv", "--verbose").Out
	}
	harness.WantText(t, text, "london mediator down", "Version test: kyiv, moscow", `truce v1: OPEN in stage “parties”`)
	_, belowTable, _ := strings.Cut(text, "Version test") // the table is narrowed only for a terminal
	for _, line := range strings.Split(belowTable, "\n") {
		if n := len([]rune(line)); n > 80 {
			t.Errorf("parley status printed a line of %d columns, want at most 80: %s", n, line)
		}
	}
	harness.WantText(t, m.Do(0, "snapshot", "--as", "kyiv").Out, "kyiv's node took a snapshot")
}

// TestStatusNamesForkedCapitals checks that parley status reports two capitals with different
// records. While London is down, no majority has the same record.
func TestStatusNamesForkedCapitals(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.StartCluster(t)
	all := []string{"kyiv", "london", "moscow"}
	data := func(id string) string { return filepath.Join(m.Folder, id, "data") }
	rename := func(from, to string) {
		t.Helper()
		if err := os.Rename(from, to); err != nil {
			t.Fatal(err)
		}
	}
	m.Do(0, "say", "both", "--as", "kyiv")
	m.StopAll()
	for _, id := range all {
		if err := os.CopyFS(data(id)+".copy", os.DirFS(data(id))); err != nil {
			t.Fatal(err)
		}
	}
	m.Start(all...).Do(0, "say", "first", "--as", "moscow")
	m.StopAll()
	for _, id := range all {
		rename(data(id), data(id)+".first")
		rename(data(id)+".copy", data(id))
	}
	m.Start(all...).Do(0, "say", "second", "--as", "kyiv")
	m.StopAll()
	rename(data("moscow"), data("moscow")+".second")
	rename(data("moscow")+".first", data("moscow"))

	m.Start("kyiv", "moscow")
	for end := time.Now().Add(harness.Timeout); strings.Count(harness.RunInProcess(t, "status", "--data", m.Folder).Out, " is forked: ") < 2; {
		if time.Now().After(end) { // no pause is needed: the command itself waits for a leader
			t.Fatal("parley status does not report that kyiv and moscow are forked")
		}
	}
	status := m.Do(1, "status").Out
	harness.WantText(t, status, "Moscow is forked: its record differs from the one on kyiv", "parley restore")
	// The roles are shown only while a node still answers reads.
	forkedRow := regexp.MustCompile(`(?m)^(kyiv|moscow) +(-|belligerent) +forked `)
	if len(forkedRow.FindAllString(status, -1)) != 2 {
		t.Errorf("want kyiv and moscow as forked in the table, got:\n%s", status)
	}
	m.Start("london")
	select {
	case <-m.Hosts["moscow"].Node().Forked():
	case <-time.After(harness.Timeout):
		t.Errorf("Moscow does not find that a majority has another record:\n%s", harness.RunInProcess(t, "status", "--data", m.Folder).Out)
	}
}

// Raft starts with the commit index 0, and without a quorum no leader corrects it.
func TestWhatWasAppliedCountsAsCommittedAfterARestart(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.StartCluster(t)
	m.Do(0, "chair", "kyiv") // a leader has applied a move when it answers
	m.Do(0, "say", "before", "--as", "kyiv")
	m.StopAll()
	m.Start("kyiv")
	var status host.ConferenceStatus
	m.Read(&status, 0, "status", "--local")
	kyiv := status.Capitals[slices.IndexFunc(status.Capitals, func(x host.Machine) bool { return x.ID == "kyiv" })]
	if kyiv.AppliedIndex == 0 || kyiv.CommitIndex != kyiv.AppliedIndex {
		t.Errorf("Kyiv has applied %d, and committed %d", kyiv.AppliedIndex, kyiv.CommitIndex)
	}
}
