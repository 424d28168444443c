package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/commands/clustercmd"
	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

func TestACapitalIsAdmittedAndExpelled(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	// The first proposal has the wrong role. Kyiv corrects it after London has agreed.
	wrong, oslo := filepath.Join(t.TempDir(), "wrong"), filepath.Join(m.folder, "oslo")
	m.do(0, "admit", "oslo", "--as", "kyiv", "--role", "observer", "--new-folder", wrong)
	m.do(0, "admit", "oslo", "--as", "london")
	first := m.do(0, "admit", "oslo", "--as", "kyiv", "--role", "guarantor", "--new-folder", oslo)
	wantText(t, first.stderr, "there is already another proposal: oslo (Oslo), observer", "now agree to your new description")
	wantText(t, first.out, "Agreed: kyiv. Not yet: london, moscow. Rule: all other capitals except observers agree.")
	wantText(t, m.do(0, "admit", "oslo", "--as", "kyiv", "--role", "observer", "--new-folder", wrong).stderr,
		"there is already another proposal: oslo (Oslo), guarantor", "now agree to that one, not to yours")
	for _, flag := range []string{"--interface", "--ca"} { // with these flags, the command is a new proposal
		wantText(t, m.do(2, "admit", "oslo", "--as", "london", flag, "x").stderr, "admit needs --role")
	}
	a := m.do(0, "admit", "oslo", "--as", "london", "--json")
	wantText(t, a.stderr, "the proposed capital: oslo (Oslo), guarantor")
	wantText(t, a.out, `"not_yet": [ "moscow" ]`, `"carried": false`)
	wantText(t, m.do(0, "admit", "oslo", "--as", "moscow").out, "Oslo is admitted to the talks")
	m.start("oslo")
	awaitApplied(t, m.folder)
	wantText(t, m.do(0, "say", "Here we are", "--as", "oslo").out, "RECORDED", "Oslo says")
	wantText(t, m.do(0, "status", "--as", "kyiv").out, "oslo guarantor")
	m.awaitStatus("oslo", "london")
	config, err := host.LoadConfig(filepath.Join(m.folder, "kyiv", host.ConfigFile))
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
	m.checkConference("oslo")
	wantText(t, m.do(2, "admit", "OSLO", "--as", "kyiv", "--role", "mediator", "--new-folder", t.TempDir()).stderr, "oslo is already a capital")
	wantText(t, m.do(0, "chair", "Oslo", "--as", "kyiv").out, "oslo is the Raft leader now")
	m.do(0, "say", "Welcome", "--as", "moscow") // the leader, oslo, is not in moscow's settings
	m.do(0, "chair", "kyiv", "--as", "kyiv")

	wantText(t, m.do(0, "expel", "oslo", "--as", "kyiv").out, "Not yet: london, moscow.")
	m.do(0, "expel", "OSLO", "--as", "london")
	wantText(t, m.do(0, "expel", "oslo", "--as", "moscow").out, "Oslo is expelled from the talks")
	wantText(t, m.do(1, "say", "Are we still here?", "--as", "oslo").out, "REFUSED", "has been expelled from the conference")
	wantText(t, m.do(0, "status", "--as", "kyiv").out, "oslo guarantor expelled")
	m.stop("oslo")
	if text := m.do(0, "status", "--as", "kyiv").out; strings.Contains(text, "oslo") {
		t.Errorf("parley status still shows oslo, which was expelled and has stopped:\n%s", text)
	}
	m.do(0, "say", "Without Oslo", "--as", "london")
}

// checkConference checks that the folder of the conference includes an admitted capital, so that
// parley up and parley down find this capital.
func (m *cluster) checkConference(admitted string) {
	m.t.Helper()
	c, err := host.OpenConference(m.folder)
	if err != nil {
		m.t.Fatal(err)
	}
	if !slices.ContainsFunc(c.Configs, func(x *host.Config) bool { return x.Capital == admitted }) || len(c.Configs) != 4 {
		m.t.Errorf("the folder of the cluster has %d capitals, want 4, one of them %s", len(c.Configs), admitted)
	}
	text, err := clustercmd.StartText(new(console.Env), c, map[string]string{admitted: "guarantor"}, false)
	if err != nil {
		m.t.Fatal(err)
	}
	wantText(m.t, text, admitted+" guarantor", "kyiv belligerent")
}

// awaitStatus waits until parley status shows the addresses and the state of an admitted capital.
// The command gets only the folder of another capital.
func (m *cluster) awaitStatus(admitted, other string) {
	m.t.Helper()
	at, err := host.LoadConfig(filepath.Join(m.folder, admitted, host.ConfigFile))
	if err != nil {
		m.t.Fatal(err)
	}
	folder := filepath.Join(m.folder, other)
	for began := time.Now(); ; {
		a := runInProcess(m.t, "status", "--json", "--data", folder)
		var st host.ConferenceStatus
		if err := json.Unmarshal([]byte(a.out), &st); err != nil || a.status != 0 {
			m.t.Fatalf("parley status --json: got %+v (error: %v), want exit status 0 and valid JSON", a, err)
		}
		i := slices.IndexFunc(st.Capitals, func(x host.Machine) bool { return x.ID == admitted })
		if i < 0 {
			m.t.Fatalf("parley status does not show %s: %s", admitted, a.out)
		}
		x := &st.Capitals[i]
		if x.State == "follower" && x.API == "https://"+at.API.Address() && x.Raft == at.Raft.Address() && x.Role == terms.Guarantor && x.PID > 0 && len(x.StateHash) == 64 {
			break
		}
		if time.Since(began) > timeout {
			m.t.Fatalf("parley status: got %+v, want a follower and guarantor with a process, a state hash, and the addresses %s and %s", *x, at.API.Address(), at.Raft.Address())
		}
	}
	wantText(m.t, runInProcess(m.t, "status", "--data", folder).out, admitted+" guarantor follower", at.API.Address())
}

func TestKeysAndCertificatesAreReplaced(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	m.do(0, "propose", "truce", "--as", "kyiv")
	before, err := os.ReadFile(filepath.Join(m.folder, "kyiv", "signing.key"))
	if err != nil {
		t.Fatal(err)
	}
	wantText(t, m.do(0, "rotate", "key", "--as", "kyiv").out, "RECORDED", "Kyiv signs with another key")
	after, err := os.ReadFile(filepath.Join(m.folder, "kyiv", "signing.key"))
	if err != nil || bytes.Equal(before, after) {
		t.Fatalf("parley rotate key has not changed signing.key (error: %v)", err)
	}
	m.do(0, "consent", "truce", "--as", "kyiv")
	m.stop("kyiv")
	m.start("kyiv")
	m.do(0, "say", "With the new key", "--as", "kyiv")

	// Simulate a crash after the move was recorded, but before the new key replaced the old one.
	wantText(t, m.do(0, "rotate", "key", "--as", "kyiv").out, "RECORDED")
	m.stop("kyiv")
	at := func(name string) string { return filepath.Join(m.folder, "kyiv", name) }
	if err := os.Rename(at("signing.key"), at("signing.key.next")); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(at("signing.key"), after, 0o600); err != nil {
		t.Fatal(err)
	}
	m.start("kyiv")
	wantText(t, m.do(0, "say", "After a crash", "--as", "kyiv").out, "RECORDED")
	if isFile(at("signing.key.next")) {
		t.Error("signing.key.next still exists: the new key has not replaced the old one")
	}

	old, err := os.ReadFile(at("capital.crt"))
	if err != nil {
		t.Fatal(err)
	}
	wantText(t, m.do(0, "rotate", "certificate", "--as", "kyiv", "--valid", "24h").out, "kyiv has a new certificate")
	if fresh, err := os.ReadFile(at("capital.crt")); err != nil || bytes.Equal(old, fresh) {
		t.Errorf("parley rotate certificate has not changed capital.crt (error: %v)", err)
	}
	m.do(0, "say", "With a new certificate", "--as", "kyiv")
	m.stop("kyiv") // after a restart, the new certificate is used at once
	m.start("kyiv")
	wantText(t, m.do(0, "status").out, "The certificate of kyiv ends on", "parley rotate certificate --as kyiv")
	m.stop("kyiv")
	m.do(0, "rotate", "certificate", "--as", "kyiv")
	m.start("kyiv")
	if out := m.do(0, "status").out; strings.Contains(out, "ertificate") {
		t.Errorf("no certificate ends soon, but parley status mentions one:\n%s", out)
	}
}
