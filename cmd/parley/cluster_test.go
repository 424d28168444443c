package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/node/host"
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
	status := commands.Run(ctx, append([]string{"parley"}, args...), strings.NewReader(""), &out, &errs)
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

// waitUntil waits until something is true.
func waitUntil(t testing.TB, what string, isTrue func() bool) {
	t.Helper()
	for end := time.Now().Add(timeout); !isTrue(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("waited in vain until %s", what)
		}
	}
}

// awaitApplied waits until all running nodes of a folder have applied what was recorded.
func awaitApplied(t testing.TB, folder string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	configs, err := host.Configs(folder)
	if err == nil {
		err = host.AwaitApplied(ctx, configs...)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// stopAll stops all nodes, once each has the whole record.
func (m *cluster) stopAll() {
	m.t.Helper()
	awaitApplied(m.t, m.folder)
	m.stop(slices.Collect(maps.Keys(m.hosts))...)
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}
