package cluster

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/commands/clustercmd"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

func TestExpelAdvisesNoAdmissionOfAnotherDescription(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	wanted := []string{"admit", "oslo", "--as", "kyiv", "--role", "guarantor", "--non-voter", "--new-folder", t.TempDir()}
	m.Do(0, wanted...)
	m.Do(0, "admit", "oslo", "--as", "moscow")
	m.Do(0, "admit", "oslo", "--as", "london", "--role", "observer", "--new-folder", t.TempDir())
	advice := m.Do(0, "expel", "london", "--as", "kyiv,moscow").Out
	if strings.Contains(advice, "parley admit") {
		t.Errorf("the advice has a command, although the descriptions differ:\n%s", advice)
	}
	harness.WantText(t, advice, "oslo (Oslo), guarantor", "Repeat the flags")
	harness.WantText(t, m.Do(0, wanted...).Out, "Oslo is admitted")
}

func TestAdmitWarnsOfIgnoredFlags(t *testing.T) {
	t.Parallel()
	m, folder := harness.StartCluster(t), t.TempDir()
	admit := func(status int, flags ...string) string {
		return m.Do(status, append([]string{"admit", "oslo", "--as", "kyiv", "--role", "observer"}, flags...)...).Stderr
	}
	taken := m.Config("london").API.Address()
	harness.WantText(t, admit(2, "--new-folder", folder, "--weight", "size=1", "--weight", "size=2"), "both 1 and 2")
	admit(0, "--new-folder", folder, "--weight", "size=1")
	harness.WantText(t, admit(0, "--new-folder", folder, "--raft", taken), "--raft has no effect")
	harness.WantText(t, admit(0, "--new-folder", folder, "--ca", "other"), "--ca has no effect")
	harness.WantText(t, admit(2, "--key", "missing.pem", "--interface", taken), "--interface has no effect")
}

func TestACapitalIsAdmittedAndExpelled(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	// The first proposal has the wrong role. Kyiv corrects it after London has agreed.
	wrong, oslo := filepath.Join(t.TempDir(), "wrong"), filepath.Join(m.Folder, "oslo")
	m.Do(0, "admit", "oslo", "--as", "kyiv", "--role", "observer", "--new-folder", wrong)
	m.Do(0, "admit", "oslo", "--as", "london")
	first := m.Do(0, "admit", "oslo", "--as", "kyiv", "--role", "guarantor", "--new-folder", oslo)
	harness.WantText(t, first.Stderr, "another proposal already exists: oslo (Oslo), observer", "is a vote for your new proposal")
	harness.WantText(t, first.Out, "Agreed: kyiv. Not yet agreed: london, moscow. Rule: all other capitals except observers agree.")
	harness.WantText(t, m.Do(0, "admit", "oslo", "--as", "kyiv", "--role", "observer", "--new-folder", wrong).Stderr,
		"another proposal already exists: oslo (Oslo), guarantor", "is a vote for the other proposal, which is newer than yours")
	for _, flag := range []string{"--interface", "--ca"} { // with these flags, the command is a new proposal
		harness.WantText(t, m.Do(2, "admit", "oslo", "--as", "london", flag, "x").Stderr, "a new capital requires --role")
	}
	a := m.Do(0, "admit", "oslo", "--as", "london", "--json")
	harness.WantText(t, a.Stderr, "proposed capital: oslo (Oslo), guarantor")
	harness.WantText(t, a.Out, `"not_yet": [ "moscow" ]`, `"carried": false`)
	harness.WantText(t, m.Do(0, "admit", "oslo", "--as", "moscow").Out, "Oslo is admitted to the talks")
	m.Start("oslo")
	harness.AwaitApplied(t, m.Folder)
	harness.WantText(t, m.Do(0, "say", "Here we are", "--as", "oslo").Out, "RECORDED", "Oslo says")
	harness.WantText(t, m.Do(0, "status", "--as", "kyiv").Out, "oslo guarantor")
	awaitStatus(m, "oslo", "london")
	config, err := host.LoadConfig(filepath.Join(m.Folder, "kyiv", host.ConfigFile))
	if err != nil {
		t.Fatal(err)
	}
	client, err := config.Client()
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	if client.AddNewcomers(t.Context()); client.Peers[len(client.Peers)-1].Capital != "oslo" {
		t.Errorf("after AddNewcomers, the client knows the capitals %+v, want also oslo", client.Peers)
	}
	checkConference(m, "oslo")
	harness.WantText(t, m.Do(2, "admit", "OSLO", "--as", "kyiv", "--role", "mediator", "--new-folder", t.TempDir()).Stderr, "oslo is already a member")
	harness.WantText(t, m.Do(0, "chair", "Oslo", "--as", "kyiv").Out, "oslo is now the Raft leader")
	m.Do(0, "say", "Welcome", "--as", "moscow") // the leader, oslo, is not in moscow's settings
	m.Do(0, "chair", "kyiv", "--as", "kyiv")

	harness.WantText(t, m.Do(0, "expel", "oslo", "--as", "kyiv").Out, "Not yet agreed: london, moscow.")
	m.Do(0, "expel", "OSLO", "--as", "london")
	harness.WantText(t, m.Do(0, "expel", "oslo", "--as", "moscow").Out, "Oslo is expelled from the talks")
	harness.WantText(t, m.Do(1, "say", "Are we still here?", "--as", "oslo").Out, "REFUSED", "has been expelled from the talks")
	harness.WantText(t, m.Do(0, "status", "--as", "kyiv").Out, "oslo guarantor expelled")
	m.Stop("oslo")
	if text := m.Do(0, "status", "--as", "kyiv").Out; strings.Contains(text, "oslo") {
		t.Errorf("parley status still shows oslo, which was expelled and has stopped:\n%s", text)
	}
	m.Do(0, "say", "Without Oslo", "--as", "london")
}

// checkConference checks that the folder of the conference includes an admitted capital, so that
// parley up and parley down find this capital.
func checkConference(m *harness.Cluster, admitted string) {
	m.T.Helper()
	c, err := host.OpenConference(m.Folder)
	if err != nil {
		m.T.Fatal(err)
	}
	if !slices.ContainsFunc(c.Configs, func(x *host.Config) bool { return x.Capital == admitted }) || len(c.Configs) != 4 {
		m.T.Errorf("the folder of the cluster has %d capitals, want 4, one of them %s", len(c.Configs), admitted)
	}
	text, err := clustercmd.StartText(new(console.Env), c, map[string]string{admitted: "guarantor"}, false)
	if err != nil {
		m.T.Fatal(err)
	}
	harness.WantText(m.T, text, admitted+" guarantor", "kyiv belligerent")
}

// awaitStatus waits until parley status shows the addresses and the state of an admitted capital.
// The command gets only the folder of another capital.
func awaitStatus(m *harness.Cluster, admitted, other string) {
	m.T.Helper()
	at, err := host.LoadConfig(filepath.Join(m.Folder, admitted, host.ConfigFile))
	if err != nil {
		m.T.Fatal(err)
	}
	folder := filepath.Join(m.Folder, other)
	for began := time.Now(); ; {
		a := harness.RunInProcess(m.T, "status", "--json", "--data", folder)
		var st host.ConferenceStatus
		if err := json.Unmarshal([]byte(a.Out), &st); err != nil || a.Status != 0 {
			m.T.Fatalf("parley status --json: got %+v (error: %v), want exit status 0 and valid JSON", a, err)
		}
		i := slices.IndexFunc(st.Capitals, func(x host.Machine) bool { return x.ID == admitted })
		if i < 0 {
			m.T.Fatalf("parley status does not show %s: %s", admitted, a.Out)
		}
		x := &st.Capitals[i]
		if x.State == "follower" && x.API == "https://"+at.API.Address() && x.Raft == at.Raft.Address() && x.Role == terms.Guarantor && x.PID > 0 && len(x.StateHash) == 64 {
			break
		}
		if time.Since(began) > harness.Timeout {
			m.T.Fatalf("parley status: got %+v, want a follower and guarantor with a process, a state hash, and the addresses %s and %s", *x, at.API.Address(), at.Raft.Address())
		}
	}
	harness.WantText(m.T, harness.RunInProcess(m.T, "status", "--data", folder).Out, admitted+" guarantor follower", at.API.Address())
}

func TestKeysAndCertificatesAreReplaced(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	m.Do(0, "propose", "truce", "--as", "kyiv")
	before, err := os.ReadFile(filepath.Join(m.Folder, "kyiv", "signing.key"))
	if err != nil {
		t.Fatal(err)
	}
	harness.WantText(t, m.Do(0, "rotate", "key", "--as", "kyiv").Out, "RECORDED", "Kyiv changes its signing key")
	after, err := os.ReadFile(filepath.Join(m.Folder, "kyiv", "signing.key"))
	if err != nil || bytes.Equal(before, after) {
		t.Fatalf("parley rotate key has not changed signing.key (error: %v)", err)
	}
	m.Do(0, "consent", "truce", "--as", "kyiv")
	m.Stop("kyiv")
	m.Start("kyiv")
	m.Do(0, "say", "With the new key", "--as", "kyiv")

	// Simulate a crash after the move was recorded, but before the new key replaced the old one.
	harness.WantText(t, m.Do(0, "rotate", "key", "--as", "kyiv").Out, "RECORDED")
	m.Stop("kyiv")
	at := func(name string) string { return filepath.Join(m.Folder, "kyiv", name) }
	if err := os.Rename(at("signing.key"), at("signing.key.next")); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(at("signing.key"), after, 0o600); err != nil {
		t.Fatal(err)
	}
	m.Start("kyiv")
	harness.WantText(t, m.Do(0, "say", "After a crash", "--as", "kyiv").Out, "RECORDED")
	if harness.IsFile(at("signing.key.next")) {
		t.Error("signing.key.next still exists: the new key has not replaced the old one")
	}

	old, err := os.ReadFile(at("capital.crt"))
	if err != nil {
		t.Fatal(err)
	}
	harness.WantText(t, m.Do(0, "rotate", "certificate", "--as", "kyiv", "--valid", "24h").Out, "kyiv has a new certificate")
	if fresh, err := os.ReadFile(at("capital.crt")); err != nil || bytes.Equal(old, fresh) {
		t.Errorf("parley rotate certificate has not changed capital.crt (error: %v)", err)
	}
	m.Do(0, "say", "With a new certificate", "--as", "kyiv")
	m.Stop("kyiv") // after a restart, the new certificate is used at once
	m.Start("kyiv")
	harness.WantText(t, m.Do(0, "status").Out, "Kyiv's certificate expires on", "parley rotate certificate --as kyiv")
	m.Stop("kyiv")
	m.Do(0, "rotate", "certificate", "--as", "kyiv")
	m.Start("kyiv")
	if out := m.Do(0, "status").Out; strings.Contains(out, "ertificate") {
		t.Errorf("no certificate ends soon, but parley status mentions one:\n%s", out)
	}
}

func TestAForegroundUpStopsAnAdmittedNode(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m, file := harness.NewLocalCluster(t, "north", "south")
	t.Cleanup(func() { _ = harness.ParleyCommand(t, ".", "down", "--data", m.Folder).Run() })
	up := harness.StartParley(t, "up", file, "--data", m.Folder, "--no-page")
	up.WaitFor(": leader")
	m.Want(0, "admit isle --role guarantor --as north --new-folder "+filepath.Join(m.Folder, "isle"))
	m.Want(0, "admit isle --as south")
	harness.RunParley(t, 0, "restart", "isle", "--data", m.Folder)
	up.Interrupt()
	up.WaitForExit(0)
	if out, _ := harness.RunParley(t, 0, "down", "--data", m.Folder); !strings.Contains(out, "no nodes were running") {
		t.Errorf("after the end of parley up, parley down says: %s", out)
	}
}
