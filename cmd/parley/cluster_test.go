package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// talks is the path of a scenario with three capitals.
const talks = "testdata/talks.yaml"

// timeout limits most waits in these tests. It is long, because the computer may be busy.
const timeout = 90 * time.Second

// cluster is a conference whose capitals run in this process.
type cluster struct {
	t      *testing.T
	folder string
	hosts  map[string]*host.Host
}

func startCluster(t *testing.T) *cluster { return startClusterOf(t, talks) }

// startClusterOf is like startCluster, for another scenario with the same capitals.
func startClusterOf(t *testing.T, file string) *cluster {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse(file, text)
	if err != nil {
		t.Fatal(err)
	}
	places, err := host.Loopback([]string{"kyiv", "london", "moscow"})
	if err != nil {
		t.Fatal(err)
	}
	m := &cluster{t: t, folder: filepath.Join(t.TempDir(), "talks"), hosts: map[string]*host.Host{}}
	if err := host.Init(m.folder, &s.Charter, places, false); err != nil {
		t.Fatal(err)
	}
	if err := host.SaveScenario(m.folder, text); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		for id := range m.hosts {
			m.stop(id)
		}
	})
	return m.start("kyiv", "london", "moscow")
}

func (m *cluster) start(ids ...string) *cluster {
	m.t.Helper()
	for _, id := range ids {
		c, err := host.LoadConfig(filepath.Join(m.folder, id, host.ConfigFile))
		if err != nil {
			m.t.Fatal(err)
		}
		h, err := host.Start(context.Background(), c, host.Options{Version: "test"})
		// While another test starts a process, the child holds a copy of each port that was just closed.
		for end := time.Now().Add(timeout); errors.Is(err, host.ErrPortInUse) && time.Now().Before(end); {
			h, err = host.Start(context.Background(), c, host.Options{Version: "test"})
		}
		if err != nil {
			m.t.Fatal(err)
		}
		m.hosts[id] = h
	}
	return m
}

func (m *cluster) stop(ids ...string) {
	m.t.Helper()
	var stopping sync.WaitGroup
	for _, id := range ids {
		h := m.hosts[id]
		delete(m.hosts, id)
		stopping.Go(func() {
			ctx, cancel := context.WithTimeout(context.Background(), timeout)
			defer cancel()
			if err := h.Close(ctx); err != nil {
				m.t.Errorf("stop %s: %v", id, err)
			}
		})
	}
	stopping.Wait()
}

// commandResult has the exit status and the output of a command.
type commandResult struct {
	status      int
	out, stderr string
}

// runInProcess runs a parley command in this process. To start a new process, call runParley.
func runInProcess(t *testing.T, args ...string) commandResult {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*timeout)
	defer cancel()
	var out, errs bytes.Buffer
	status := run(ctx, append([]string{"parley"}, args...), strings.NewReader(""), &out, &errs)
	return commandResult{status, out.String(), errs.String()}
}

// do runs a command for the conference, and checks the exit status. The command can wait for a long
// time, unless args limits it with --wait.
func (m *cluster) do(status int, args ...string) commandResult {
	m.t.Helper()
	full := append([]string{}, args...)
	if !strings.Contains(strings.Join(args, " "), "--data") {
		full = append(full, "--data", m.folder)
	}
	if !strings.Contains(strings.Join(args, " "), "--wait") && args[0] != "restore" && args[0] != "context" {
		full = append(full, "--wait", timeout.String())
	}
	a := runInProcess(m.t, full...)
	if a.status != status {
		m.t.Fatalf("parley %s: exit status %d, want %d\n%s%s", strings.Join(args, " "), a.status, status, a.out, a.stderr)
	}
	return a
}

// read runs a command with --json, and decodes the output into v.
func (m *cluster) read(v any, status int, args ...string) {
	m.t.Helper()
	a := m.do(status, append(args, "--json")...)
	if err := json.Unmarshal([]byte(a.out), v); err != nil {
		m.t.Fatalf("parley %s --json printed invalid JSON: %v\n%s", strings.Join(args, " "), err, a.out)
	}
}

func wantText(t *testing.T, text string, words ...string) {
	t.Helper()
	for _, w := range words {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), w) {
			t.Errorf("want %q in the output of parley, got:\n%s", w, text)
		}
	}
}

// awaitSequence waits until the record of a capital has at least this many moves.
func (m *cluster) awaitSequence(id string, want uint64) {
	m.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	n := m.hosts[id].Node()
	for {
		changed := n.Changed()
		if n.Stats().Sequence >= want {
			return
		}
		select {
		case <-changed:
		case <-ctx.Done():
			m.t.Fatalf("the record of %s has %d moves, want at least %d", id, n.Stats().Sequence, want)
		}
	}
}

func TestAPlanIsNegotiatedFromTheCommandLine(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	wantText(t, m.do(0, "propose", "truce", "--as", "london").out, "RECORDED: London's proposal of truce", `truce is put to Kyiv, London and Moscow in the stage “parties”`)
	wantText(t, m.do(1, "veto", "truce", "--as", "london", "--citing", "force").out, "REFUSED: London's veto of truce.")
	m.do(0, "veto", "truce", "--as", "moscow", "--citing", "force,air", "--saying", "No troops of NATO")
	m.do(0, "object", "truce", "--as", "kyiv", "--citing", "troops")
	m.do(0, "amend", "truce", "--as", "london", "--set", "force=un", "--drop", "troops", "--drop=air")
	m.do(0, "consent", "truce", "--as", "kyiv", "--if", "{pledged: {force: {by_at_least: 1}}}", "--version", "2")
	m.do(0, "consent", "truce", "--as", "moscow")
	wantText(t, m.do(0, "plan", "truce").out, `truce: OPEN in the stage “parties”`, "Kyiv consents only if force is pledged by at least 1 capital.",
		"unmet condition (1): Kyiv")
	m.do(0, "pledge", "force", "--value", "un", "--as", "london")
	var plan struct {
		Outcome string
		Version int
		Terms   map[string]any
		Tally   terms.Tally
	}
	m.read(&plan, 0, "plan", "truce")
	if plan.Outcome != "adopted" || plan.Version != 2 || fmt.Sprint(plan.Terms) != "map[force:un]" || len(plan.Tally.Consent) != 3 {
		t.Errorf("got the plan %+v, want version 2 with only the term force: un, adopted with the consent of 3 capitals", plan)
	}
	var plans []any
	m.read(&plans, 0, "plans")
	if len(plans) != 1 {
		t.Errorf("parley plans lists %d plans, want 1", len(plans))
	}
	m.do(0, "unpledge", "force", "--as", "london")
	m.do(0, "leave", "--as", "london")
	m.do(0, "return", "--as", "london")
	m.do(0, "say", "It", "holds", "--as", "london")
	record := m.do(0, "record").out
	wantText(t, record, "1 2025-03-02 15:00 The conference talks is founded by 3 capitals.", "Moscow vetoes truce, citing force and air: “No troops of NATO”.",
		"Kyiv objects to truce, citing troops.",
		"force: coalition → un", "Refused: London's veto of truce.", "London says: “It holds”.")
	for _, line := range strings.Split(record, "\n") {
		if n := len([]rune(line)); n > 80 {
			t.Errorf("parley record printed a line of %d columns, want at most 80: %s", n, line)
		}
	}
	for from := 2; from <= 8; from++ {
		if got := m.do(0, "record", "--from", fmt.Sprint(from)).out; !strings.HasSuffix(record, got) || !strings.HasPrefix(got, fmt.Sprintf("%5d ", from)) {
			t.Errorf("parley record --from %d is not that part of the whole record:\n%s", from, got)
		}
	}
	lines := strings.Split(strings.TrimSpace(m.do(0, "record", "--json", "--from", "3").out), "\n")
	var entry terms.Entry
	if err := json.Unmarshal([]byte(lines[0]), &entry); err != nil || entry.Result.Sequence != 3 || entry.Move.Verb != terms.VerbVeto {
		t.Errorf("parley record --from 3 begins with %s (error: %v), want move 3, a veto", lines[0], err)
	}
	m.do(1, "plan", "nothing")
}

func TestAnAgreementIsCarriedOutFromTheCommandLine(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	for _, step := range [][2]string{
		{"propose exchange --as london --no-consent", "RECORDED"},
		{"consent exchange --as kyiv", "RECORDED"},
		{"consent exchange --as moscow", "enters into force"},
		{"do prisoners --as kyiv", "RECORDED"},
		{"object prisoners --as london", "RECORDED"},
		{"do prisoners --as kyiv", "RECORDED"},
		{"confirm prisoners --as london", "“prisoners” is done"},
		{"report shots at the bridge --against moscow --as kyiv", "RECORDED"},
		{"confirm shots at the bridge --as london", "violation of exchange by Moscow"},
		{"report shelling --of exchange --against kyiv --as moscow", "RECORDED"},
		{"object shelling --as london", "RECORDED"},
		{"extend exchange --for 2400-01-01 --as kyiv", "RECORDED"},
		{"extend exchange --as moscow", "RECORDED"},
		{"abstain exchange --as london", "exchange is extended until"},
	} {
		wantText(t, m.do(0, strings.Fields(step[0])...).out, step[1])
	}
	m.do(0, "extend", "exchange", "--for", "2d", "--as", "kyiv")
	wantText(t, m.do(0, "plan", "exchange").out, "IN FORCE until 1 January 2400", "Votes on an extension by 2 days: consent (1): Kyiv", "soldiers Moscow")
	wantText(t, m.do(2, "do", "soldier", "--as", "moscow").stderr, `there is no step "soldier"`, "did you mean soldiers?")
	wantText(t, m.do(2, "report", "truce", "--as", "kyiv").stderr, "against")
	m.stop("kyiv") // the other two are still a majority
	m.do(0, "do", "soldiers", "--as", "moscow")
	var plan struct {
		Tally     terms.Tally
		Agreement struct {
			Status, Until string
			Steps         []struct{ ID, Is string }
			Violations    []struct{ By, Text string }
		}
	}
	m.read(&plan, 0, "plan", "exchange", "--as", "moscow")
	want := "{in-force 2400-01-02T00:00:00Z [{prisoners done} {soldiers due}] [{moscow shots at the bridge}]}"
	if got := fmt.Sprint(plan.Agreement); got != want || len(plan.Tally.Absent) != 1 {
		t.Errorf("parley plan exchange\n got %s, absent: %v\nwant %s, absent: one capital", got, plan.Tally.Absent, want)
	}
	wantText(t, m.do(0, "denounce", "exchange", "--as", "moscow").out, "exchange collapses")
}

func TestIDsInAnotherCase(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	for _, step := range [][2]string{
		{"propose Exchange --as London", "London's proposal of exchange"},
		{"consent EXCHANGE --as Kyiv", "RECORDED"},
		{"consent Exchange --as moscow", "enters into force"},
		{"report shots --against Moscow --as kyiv", "RECORDED"},
		{"extend Exchange --for 2d --as kyiv", "RECORDED"},
		{"plan Exchange --at Moscow", "IN FORCE"},
		{"propose Truce --set force=un --as london", "proposal of Truce"}, // a new plan, beside truce of the scenario
		{"object Truce --as kyiv", "objection to Truce"},
		{"consent Truce --as moscow", "consent to Truce"},
	} {
		wantText(t, m.do(0, strings.Fields(step[0])...).out, step[1])
	}
}

func TestClusterUsageErrors(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	for line, want := range map[string]string{
		"consent truce --as lodnon --data DIR":                            "did you mean london",
		"consent truce --data DIR":                                        "name your capital with --as, PARLEY_AS or a context; it can be kyiv, london or moscow",
		"expel london --data DIR":                                         "name your capital",
		"rotate key --data DIR":                                           "name your capital",
		"rotate certificate --data DIR":                                   "name your capital",
		"consent truce --as oslo --data DIR":                              "it can be kyiv, london or moscow",
		"consent --as kyiv --data DIR":                                    "name one plan",
		"consent truce":                                                   "say where the conference is",
		"consent truce --as kyiv --data /nonexistent":                     "is not the folder of a conference",
		"amend truce --as kyiv --data DIR":                                "--set TERM=VALUE",
		"amend truce --as kyiv --data DIR --set forec=un":                 "did you mean force",
		"amend truce --as kyiv --data DIR --set force=nu":                 "force takes one of none, un, coalition",
		"consent truce --as kyiv --data DIR --if {consented:[x],to:y}":    "if.consented",
		"propose nothing --as kyiv --data DIR":                            "the scenario has no plan",
		"propose truec --as kyiv --data DIR":                              "did you mean truce",
		"extend truce --as kyiv --data DIR --for 30":                      "has no unit",
		"consent truce --as kyiv --data DIR --wait 0s":                    "--wait takes",
		"consent truce --as kyiv --data DIR --number 0":                   "--number takes",
		"status --data DIR --at lodnon":                                   "did you mean london",
		"consent truce --as moscow --data DIR --identity DIR/kyiv":        "has the keys of kyiv",
		"consent truce --as kyiv --data DIR --context x":                  "there is no context",
		"chair nobody --data DIR --wait 30s":                              "not a capital",
		"admit oslo --as kyiv --data DIR --role guard --key F":            "--role takes",
		"rotate everything --as kyiv --data DIR":                          "parley rotate certificate, parley rotate key, or",
		"report truce --as kyiv --data DIR --of force --against nowhere":  "there is no capital",
		"say --as kyiv --data DIR":                                        "name one text",
		"propose truce --as kyiv --data DIR --from /nonexistent/file.yml": "there is no file",
	} {
		a := runInProcess(t, strings.Fields(strings.ReplaceAll(line, "DIR", m.folder))...)
		if a.status != 2 || !strings.Contains(a.stderr, want) {
			t.Errorf("parley %s: exit status %d, want 2 and an error with %q; got:\n%s%s", line, a.status, want, a.out, a.stderr)
		}
	}
}

func TestStatusShowsAllCapitals(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	m.do(0, "propose", "truce", "--as", "kyiv")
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
	m.awaitSequence("kyiv", 2)
	m.awaitSequence("london", 2)
	m.awaitSequence("moscow", 2)
	m.read(&st, 0, "status")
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
	wantText(t, m.do(0, "leader").out, st.Leader)
	to := "kyiv"
	if st.Leader == to {
		to = "moscow"
	}
	wantText(t, m.do(0, "chair", to, "--as", "london").out, to+" is the Raft leader now; the leader before was "+st.Leader)
	m.stop("london")
	text := m.do(0, "status", "--as", "kyiv").out
	for end := time.Now().Add(timeout); !strings.Contains(text, "Version test: kyiv, moscow") && time.Now().Before(end); { // who answers late counts as down
		text = m.do(0, "status", "--as", "kyiv").out
	}
	wantText(t, text, "london mediator down", "Version test: kyiv, moscow", `truce: OPEN in the stage “parties”`)
	_, belowTable, _ := strings.Cut(text, "Version test") // the table is narrowed only for a terminal
	for _, line := range strings.Split(belowTable, "\n") {
		if n := len([]rune(line)); n > 80 {
			t.Errorf("parley status printed a line of %d columns, want at most 80: %s", n, line)
		}
	}
	wantText(t, m.do(0, "snapshot", "--as", "kyiv").out, "kyiv has taken a snapshot")
}

func TestUnknownOutcome(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	m.do(0, "propose", "truce", "--as", "kyiv")
	m.awaitSequence("kyiv", 2) // a follower applies even its own move after the receipt
	m.stop("london", "moscow")
	var a struct {
		Outcome, Reason string
		Index           *uint64
		MayBeRecorded   bool `json:"may_be_recorded"`
	}
	m.read(&a, 3, "consent", "truce", "--as", "kyiv", "--wait", "1s")
	if a.Outcome != "unknown" || a.Index == nil || a.Reason == "" || a.MayBeRecorded {
		t.Errorf("parley consent without a majority: got %+v, want the outcome unknown, the field index, a reason, and MayBeRecorded false", a)
	}
	// With --number, the move may be in the record already, because of an earlier command.
	wantText(t, m.do(3, "consent", "truce", "--as", "kyiv", "--number", "2", "--wait", "1s").out, "UNKNOWN: the outcome of Kyiv's consent to truce.",
		"run the same command with --number 2")
	wantText(t, runInProcess(t, "consent", "truce", "--as", "moscow", "--data", m.folder).out, "NOT RECORDED", "Moscow's node does not answer", "only moscow itself can sign")
	wantText(t, m.do(0, "status", "--as", "kyiv", "--wait", "20s").out, "london mediator down", "No leader with a majority answered; this is what kyiv knows")
	wantText(t, m.do(0, "plan", "truce", "--as", "kyiv", "--local").out, "truce: OPEN")
	wantText(t, m.do(1, "plan", "later", "--as", "kyiv", "--local").stderr, "it can lack the newest moves")
	m.do(3, "plan", "truce", "--as", "kyiv", "--wait", "1s")

	m.start("london", "moscow")
	wantText(t, m.do(0, "consent", "truce", "--as", "kyiv", "--number", "2").out, "RECORDED")
	wantText(t, m.do(0, "consent", "truce", "--as", "kyiv", "--number", "2").out, "the record had it already")
	// If another move already has this number, that is not a refusal by the conference.
	wantText(t, m.do(3, "object", "truce", "--as", "kyiv", "--number", "2").out, "NOT RECORDED", "certainly does not have this move", "already used the number 2")
	m.stop("kyiv", "london", "moscow")
	m.do(3, "status", "--wait", "5s")
	m.do(3, "leader", "--wait", "5s")
	if text := m.do(3, "record").stderr; !strings.Contains(text, "to start capitals, use parley up or parley node") || strings.Contains(text, "dial") {
		t.Errorf("the error of parley record must say how to start capitals, without technical words such as dial, got: %s", text)
	}
}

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
	wantText(t, m.do(0, "admit", "oslo", "--as", "moscow").out, "Oslo is admitted to the conference.")
	m.start("oslo")
	m.awaitSequence("oslo", 4)
	wantText(t, m.do(0, "say", "Here we are", "--as", "oslo").out, "RECORDED: Oslo's statement")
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
	wantText(t, m.do(0, "expel", "oslo", "--as", "moscow").out, "Oslo is expelled from the conference.")
	wantText(t, m.do(1, "say", "Are we still here?", "--as", "oslo").out, "REFUSED: Oslo's statement. Oslo has been expelled from the conference.")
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
		m.t.Errorf("the folder of the conference has %d capitals, want 4, one of them %s", len(c.Configs), admitted)
	}
	text, err := new(env).startText(c, map[string]string{admitted: "guarantor"}, false, "")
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

func TestABackupIsRestoredWithTheSameState(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	m.do(0, "propose", "truce", "--as", "kyiv")
	m.do(0, "consent", "truce", "--as", "kyiv")
	file := filepath.Join(t.TempDir(), "talks.backup")
	var b backupResult
	m.read(&b, 0, "backup", "-o", file)
	if b.StateHash == "" || b.Sequence != 3 || b.Conference != "talks" {
		t.Errorf("got the backup %+v, want 3 moves of the conference talks, and a state hash", b)
	}
	m.do(0, "consent", "truce", "--as", "moscow")
	wantText(t, m.do(2, "restore", file).stderr, "stop the capital first")
	m.stop("kyiv", "london", "moscow")
	wantText(t, m.do(2, "restore", file).stderr, "already has a record", "--force replaces it")
	var r restoreResult
	m.read(&r, 0, "restore", file, "--force")
	if r.StateHash != b.StateHash || len(r.Capitals) != 3 {
		t.Errorf("parley restore: got %+v, want 3 capitals and the state hash %s", r, b.StateHash)
	}
	for _, c := range r.Capitals {
		if !isFile(filepath.Join(c["replaced"], "raft.db")) {
			t.Errorf("parley restore has not kept the old record of %s: there is no raft.db in the folder %q", c["id"], c["replaced"])
		}
	}
	if r.NewHistory == "" || r.NewHistory == b.History {
		t.Errorf("the restored record has the history id %q, want a new one; the backup has %q", r.NewHistory, b.History)
	}
	m.start("kyiv", "london", "moscow")
	for id := range m.hosts {
		m.awaitSequence(id, 4) // the backup has 3 moves; the fourth begins the new history
	}
	wantText(t, m.do(0, "record").out, "continues as a new history, "+r.NewHistory, "restored from a backup that")
	wantText(t, m.do(0, "status").out, "history "+r.NewHistory)
	var st host.ConferenceStatus
	m.read(&st, 0, "status")
	for _, x := range st.Capitals {
		if x.History != r.NewHistory || x.StateHash != st.Capitals[0].StateHash {
			t.Errorf("parley status after the restore: got %+v, want the history %s and the state hash %s", x, r.NewHistory, st.Capitals[0].StateHash)
		}
	}
	wantText(t, m.do(0, "plan", "truce").out, "truce: OPEN")
	m.do(0, "consent", "truce", "--as", "moscow")
	wantText(t, m.do(0, "plan", "truce").out, "truce: ADOPTED, IN FORCE")

	// If only london is restored, its record differs from that of the others. Repair replaces the
	// record of london.
	m.stop("london")
	config, err := host.LoadConfig(filepath.Join(m.folder, "london", host.ConfigFile))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(config.DataFolder()); err != nil {
		t.Fatal(err)
	}
	m.do(0, "restore", file, "--as", "london")
	m.start("london")
	if err := <-m.hosts["london"].Failed(); !errors.Is(err, node.ErrForked) {
		t.Fatalf("london failed with %v, want ErrForked", err)
	}
	if m.hosts["london"], err = m.hosts["london"].Repair(t.Context()); err != nil {
		t.Fatal(err)
	}
	m.awaitSequence("london", 5)

	// Restore fails at the last capital, but has already restored the others. So the exit status is
	// 3, and the message says what to do.
	m.stop("kyiv", "london", "moscow")
	configs, err := host.Configs(m.folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range configs {
		if err := os.RemoveAll(c.DataFolder()); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink("nowhere", configs[2].DataFolder()); err != nil { // a folder cannot replace a symbolic link
		t.Fatal(err)
	}
	wantText(t, m.do(3, "restore", file).stderr, "run the same command again", "add --force")

	if err := os.WriteFile(file, []byte("no backup\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	m.do(2, "restore", file, "--force")
}

// TestRestoreWithoutSigningKeys restores a backup while a capital has another signing key than the
// record. Restore and the commands for moves must say that the capital needs its old key.
func TestRestoreWithoutSigningKeys(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	m.do(0, "say", "before", "--as", "kyiv")
	file := filepath.Join(t.TempDir(), "backup")
	m.do(0, "backup", "-o", file)
	m.stop("kyiv", "london", "moscow")
	nowhere := filepath.Join(t.TempDir(), "new")
	wantText(t, m.do(2, "restore", file, "--data", nowhere).stderr, "parley init SCENARIO -o "+nowhere, "signing.key")
	key, old := filepath.Join(m.folder, "kyiv", "signing.key"), filepath.Join(t.TempDir(), "signing.key")
	other, err := os.ReadFile(filepath.Join(m.folder, "moscow", "signing.key"))
	if err := errors.Join(err, os.Rename(key, old), os.WriteFile(key, other, 0o600)); err != nil {
		t.Fatal(err)
	}
	wantText(t, m.do(0, "restore", file, "--force").stderr, "do not have the signing keys that belong to the record: kyiv. Copy the file signing.key")
	m.start("kyiv", "london", "moscow")
	wantText(t, m.do(3, "say", "with another key", "--as", "kyiv").out, "NOT RECORDED: Kyiv's statement. Kyiv has no signing key", "Copy the signing.key")
	if err := os.Rename(old, key); err != nil {
		t.Fatal(err)
	}
	wantText(t, m.do(0, "say", "with the old key", "--as", "kyiv").out, "RECORDED: Kyiv's statement is number 4")
}

func TestKeysAndCertificatesAreReplaced(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	m.do(0, "propose", "truce", "--as", "kyiv")
	before, err := os.ReadFile(filepath.Join(m.folder, "kyiv", "signing.key"))
	if err != nil {
		t.Fatal(err)
	}
	wantText(t, m.do(0, "rotate", "key", "--as", "kyiv").out, "RECORDED: Kyiv's change of its signing key")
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

func TestContextsAndEnvironment(t *testing.T) {
	m := startCluster(t)
	m.do(0, "context", "set", "ua", "--as", "kyiv")
	if a := runInProcess(t, "say", "From a context"); a.status != 0 || !strings.Contains(a.out, "Kyiv's statement") {
		t.Errorf("parley say in the context ua: got %+v, want exit status 0 and a statement of Kyiv", a)
	}
	if a := runInProcess(t, "context", "set", "uk", "--as", "london", "--data", filepath.Join(m.folder, "london")); a.status != 0 {
		t.Errorf("parley context set uk: got %+v, want exit status 0", a)
	}
	if a := runInProcess(t, "context", "use", "uk"); a.status != 0 || !strings.Contains(a.out, "* uk") {
		t.Errorf("parley context use uk: got %+v, want exit status 0 and a line with \"* uk\"", a)
	}
	wantText(t, runInProcess(t, "say", "From another").out, "London's statement")
	wantText(t, runInProcess(t, "say", "From a flag", "--context", "ua").out, "Kyiv's statement")
	keys := filepath.Join(m.folder, "london")
	wantText(t, runInProcess(t, "say", "With the same keys", "--identity", keys).out, "London's statement")
	wantText(t, runInProcess(t, "say", "To a wrong address", "--api", "127.0.0.1:1").out, "London's statement", "does not answer at 127.0.0.1:1")
	t.Setenv("PARLEY_DATA", m.folder)
	t.Setenv("PARLEY_AS", "moscow")
	wantText(t, runInProcess(t, "say", "From the environment").out, "Moscow's statement")
	wantText(t, runInProcess(t, "say", "From a flag", "--as", "kyiv").out, "Kyiv's statement")
	if a := runInProcess(t, "context", "remove", "uk", "--json"); a.status != 0 || strings.Contains(a.out, "uk") {
		t.Errorf("parley context remove uk: got %+v, want exit status 0 and a list without uk", a)
	}
	if a := runInProcess(t, "context", "use", "nowhere"); a.status != 2 {
		t.Errorf("parley context use nowhere: got %+v, want exit status 2", a)
	}
}

// lineWriter is a writer that sends each complete line to a channel.
type lineWriter struct {
	mu    sync.Mutex
	rest  string // the beginning of a line that is not complete yet
	lines chan string
}

func (l *lineWriter) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.rest += string(b)
	for {
		line, rest, whole := strings.Cut(l.rest, "\n")
		if !whole {
			return len(b), nil
		}
		l.rest = rest
		l.lines <- line
	}
}

func TestFollowRecordAfterCapitalStops(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	m.do(0, "propose", "truce", "--as", "kyiv")
	ctx, stop := context.WithCancel(t.Context())
	out := &lineWriter{lines: make(chan string, 1000)}
	ended := make(chan int, 1)
	go func() {
		ended <- run(ctx, []string{"parley", "record", "--follow", "--json", "--as", "london", "--data", m.folder}, strings.NewReader(""), out, os.Stderr)
	}()
	expect := func(sequence uint64, verb terms.Verb) {
		t.Helper()
		select {
		case line := <-out.lines:
			var e terms.Entry
			if err := json.Unmarshal([]byte(line), &e); err != nil || e.Result.Sequence != sequence || e.Move.Verb != verb {
				t.Fatalf("parley record --follow: got %s (error: %v), want move %d with the verb %s", line, err, sequence, verb)
			}
		case <-time.After(timeout):
			t.Fatalf("parley record --follow has not printed move %d", sequence)
		}
	}
	expect(1, terms.VerbCharter)
	expect(2, terms.VerbPropose)
	m.stop("london")
	m.do(0, "consent", "truce", "--as", "kyiv")
	expect(3, terms.VerbConsent)
	stop()
	select {
	case status := <-ended:
		if status != 0 {
			t.Errorf("parley record --follow: exit status %d, want 0", status)
		}
	case <-time.After(timeout):
		t.Error("parley record --follow was interrupted, but did not end")
	}
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

// TestFutureMove checks that a move with a time far in the future is refused, and ends no stage.
func TestFutureMove(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	m.do(0, "propose", "truce", "--as", "london")
	for _, year := range []string{"2400", "9000"} {
		wantText(t, m.do(1, "say", "hello", "--as", "london", "--time", year+"-01-01T00:00:00Z").out, "REFUSED", year+"-01-01", time.Now().UTC().Format("2006-01"))
	}
	wantText(t, m.do(0, "plan", "truce").out, "truce: OPEN")
	m.do(0, "consent", "truce", "--as", "kyiv")
	m.do(0, "consent", "truce", "--as", "moscow")
	wantText(t, m.do(0, "plan", "truce").out, "truce: ADOPTED, IN FORCE")
}

// TestStatusNamesForkedCapitals checks that parley status reports two capitals with different
// records. While London is down, no majority has the same record.
func TestStatusNamesForkedCapitals(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	all := []string{"kyiv", "london", "moscow"}
	data := func(id string) string { return filepath.Join(m.folder, id, "data") }
	rename := func(from, to string) {
		t.Helper()
		if err := os.Rename(from, to); err != nil {
			t.Fatal(err)
		}
	}
	// A move needs only a majority. If London lacked the second one, it could side with Moscow.
	stopWhenAllHaveIt := func() {
		for _, id := range all {
			m.do(0, "record", "--at", id)
		}
		m.stop(all...)
	}
	m.do(0, "say", "both", "--as", "kyiv")
	stopWhenAllHaveIt()
	for _, id := range all {
		if err := os.CopyFS(data(id)+".copy", os.DirFS(data(id))); err != nil {
			t.Fatal(err)
		}
	}
	m.start(all...).do(0, "say", "first", "--as", "moscow")
	stopWhenAllHaveIt()
	for _, id := range all {
		rename(data(id), data(id)+".first")
		rename(data(id)+".copy", data(id))
	}
	m.start(all...).do(0, "say", "second", "--as", "kyiv")
	stopWhenAllHaveIt()
	rename(data("moscow"), data("moscow")+".second")
	rename(data("moscow")+".first", data("moscow"))

	m.start("kyiv", "moscow")
	for end := time.Now().Add(timeout); strings.Count(runInProcess(t, "status", "--data", m.folder).out, " is forked: ") < 2; {
		if time.Now().After(end) { // no pause is needed: the command itself waits for a leader
			t.Fatal("parley status does not report that kyiv and moscow are forked")
		}
	}
	status := m.do(1, "status").out
	wantText(t, status, "Moscow is forked: its record differs from that of kyiv", "parley restore")
	// The roles are shown only while a node still answers reads.
	forkedRow := regexp.MustCompile(`(?m)^(kyiv|moscow) +(-|belligerent) +forked `)
	if len(forkedRow.FindAllString(status, -1)) != 2 {
		t.Errorf("want kyiv and moscow as forked in the table, got:\n%s", status)
	}
	m.start("london")
	select {
	case <-m.hosts["moscow"].Node().Forked():
	case <-time.After(timeout):
		t.Errorf("Moscow does not find that a majority has another record:\n%s", runInProcess(t, "status", "--data", m.folder).out)
	}
}

// TestRestoreWithoutTwoCapitals checks that London can continue alone if the two others are lost.
func TestRestoreWithoutTwoCapitals(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	m.do(0, "say", "before", "--as", "london")
	m.awaitSequence("london", 2)
	m.stop("kyiv", "london", "moscow")
	wantText(t, m.do(2, "restore", m.folder, "--without", "kyiv,paris").stderr, `"paris" in --without`)
	m.do(0, "restore", m.folder, "--without", "Kyiv,moscow")
	m.start("london").do(0, "say", "after", "--as", "london")
	wantText(t, m.do(0, "record").out, "before", "not restored: kyiv, moscow", "after")
}

// TestNoMajority checks that a number of capitals is named only if the record says who votes.
func TestNoMajority(t *testing.T) {
	for known, want := range map[bool]string{true: "1 of the 4 capitals that vote in Raft answered, and 3 are needed", false: "too few capitals answered"} {
		if got := (&session{Client: &host.Client{}, config: &host.Config{}}).noMajority(&host.ConferenceStatus{Answered: 1, Voters: 4, VotersKnown: known}); !strings.Contains(got, want) {
			t.Errorf("VotersKnown = %t: got %q, want %q in it", known, got, want)
		}
	}
}
