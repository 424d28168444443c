package harness

import (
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

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/scenarios"
)

// Talks is the path of a scenario with three capitals.
const Talks = "../testdata/talks.yaml"

// Cluster is a conference whose capitals run in this process.
type Cluster struct {
	T      *testing.T
	Folder string
	Hosts  map[string]*host.Host
}

// StartCluster starts the capitals of Talks, and stops them at the end of the test.
func StartCluster(t *testing.T) *Cluster { return StartClusterOf(t, Talks) }

// StartClusterOf is like StartCluster, for another scenario with the same capitals.
func StartClusterOf(t *testing.T, file string) *Cluster {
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
	m := &Cluster{T: t, Folder: filepath.Join(t.TempDir(), "talks"), Hosts: map[string]*host.Host{}}
	if err := host.Init(m.Folder, &s.Charter, places, false); err != nil {
		t.Fatal(err)
	}
	if err := host.SaveScenario(m.Folder, text); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		for id := range m.Hosts {
			m.Stop(id)
		}
	})
	return m.Start("kyiv", "london", "moscow")
}

func (m *Cluster) Start(ids ...string) *Cluster {
	m.T.Helper()
	for _, id := range ids {
		c, err := host.LoadConfig(filepath.Join(m.Folder, id, host.ConfigFile))
		if err != nil {
			m.T.Fatal(err)
		}
		h, err := host.Start(context.Background(), c, host.Options{Version: "test"})
		// While another test starts a process, the child holds a copy of each port that was just closed.
		for end := time.Now().Add(Timeout); errors.Is(err, host.ErrPortInUse) && time.Now().Before(end); {
			h, err = host.Start(context.Background(), c, host.Options{Version: "test"})
		}
		if err != nil {
			m.T.Fatal(err)
		}
		m.Hosts[id] = h
	}
	return m
}

func (m *Cluster) Stop(ids ...string) {
	m.T.Helper()
	var stopping sync.WaitGroup
	for _, id := range ids {
		h := m.Hosts[id]
		delete(m.Hosts, id)
		stopping.Go(func() {
			ctx, cancel := context.WithTimeout(context.Background(), Timeout)
			defer cancel()
			if err := h.Close(ctx); err != nil {
				m.T.Errorf("stop %s: %v", id, err)
			}
		})
	}
	stopping.Wait()
}

// Do runs a command for the conference, and checks the exit status. The command can wait for a long
// time, unless args limits it with --wait.
func (m *Cluster) Do(status int, args ...string) CommandResult {
	m.T.Helper()
	full := append([]string{}, args...)
	if !strings.Contains(strings.Join(args, " "), "--data") {
		full = append(full, "--data", m.Folder)
	}
	if !strings.Contains(strings.Join(args, " "), "--wait") && args[0] != "restore" && args[0] != "context" {
		full = append(full, "--wait", Timeout.String())
	}
	a := RunInProcess(m.T, full...)
	if a.Status != status {
		m.T.Fatalf("parley %s: exit status %d, want %d\n%s%s", strings.Join(args, " "), a.Status, status, a.Out, a.Stderr)
	}
	return a
}

// Read runs a command with --json, and decodes the output into v.
func (m *Cluster) Read(v any, status int, args ...string) {
	m.T.Helper()
	a := m.Do(status, append(args, "--json")...)
	if err := json.Unmarshal([]byte(a.Out), v); err != nil {
		m.T.Fatalf("parley %s --json printed invalid JSON: %v\n%s", strings.Join(args, " "), err, a.Out)
	}
}

// StopAll stops all nodes, once each has the whole record.
func (m *Cluster) StopAll() {
	m.T.Helper()
	AwaitApplied(m.T, m.Folder)
	m.Stop(slices.Collect(maps.Keys(m.Hosts))...)
}

func (m *Cluster) Client(capital string) *host.Client {
	m.T.Helper()
	config, err := host.LoadConfig(filepath.Join(m.Folder, capital, host.ConfigFile))
	if err != nil {
		m.T.Fatal(err)
	}
	client, err := config.Client()
	if err != nil {
		m.T.Fatal(err)
	}
	return client
}

func (m *Cluster) Path(names ...string) string {
	return filepath.Join(m.Folder, filepath.Join(names...))
}

func (m *Cluster) Must(errs ...error) {
	m.T.Helper()
	if err := errors.Join(errs...); err != nil {
		m.T.Fatal(err)
	}
}

func (m *Cluster) Config(id string) *host.Config {
	m.T.Helper()
	c, err := host.LoadConfig(m.Path(id, host.ConfigFile))
	m.Must(err)
	return c
}
