package harness

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/node/host"
)

// LocalCluster is the folder of a conference that parley up has founded.
type LocalCluster struct {
	T      testing.TB
	Folder string
}

// NewLocalCluster returns a folder for a conference, and the file of a scenario with these capitals.
func NewLocalCluster(t testing.TB, ids ...string) (m LocalCluster, file string) {
	dir := t.TempDir()
	file = filepath.Join(dir, "faults.yaml")
	if err := os.WriteFile(file, []byte("scenario: faults\ncapitals: ["+strings.Join(ids, ", ")+"]\nterms: {zone: {choice: [narrow, wide]}}\nprocedures: {signing: {stages: [{rule: unanimous}]}}\nplans: {truce: {terms: {zone: wide}, collapses_after: 1}}\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return LocalCluster{t, filepath.Join(dir, "talks")}, file
}

// UpDetached starts a cluster of these capitals, and stops it at the end of the test.
func UpDetached(t testing.TB, ids ...string) LocalCluster {
	m, file := NewLocalCluster(t, ids...)
	t.Cleanup(func() { _ = ParleyCommand(t, ".", "down", "--data", m.Folder).Run() })
	RunParley(t, 0, "up", file, "--data", m.Folder, "--detach")
	return m
}

// Try runs a command, and returns its output on one line. Unless the command says otherwise, it has time.
func (m LocalCluster) Try(args ...string) (status int, output string) {
	var out strings.Builder
	line := []string{"parley", args[0]}
	for _, flag := range [][]string{{"--data", m.Folder}, {"--wait", Timeout.String()}} {
		if !slices.Contains(args, flag[0]) {
			line = append(line, flag...)
		}
	}
	line = append(line, args[1:]...)
	status = commands.Run(m.T.Context(), line, nil, &out, &out)
	return status, strings.Join(strings.Fields(out.String()), " ")
}

// Want runs a command, which must end with a status and print some texts.
func (m LocalCluster) Want(status int, command string, texts ...string) string {
	m.T.Helper()
	got, output := m.Try(strings.Fields(command)...)
	if got != status {
		m.T.Fatalf("parley %s: exit status %d, want %d: %s", command, got, status, output)
	}
	for _, text := range texts {
		if !strings.Contains(output, text) {
			m.T.Errorf("parley %s has not printed %q, but: %s", command, text, output)
		}
	}
	return output
}

// Eventually is like want, for a command that gives up after a time, and that can be repeated without
// harm. No time is enough on every machine, so each try gets twice that of the last.
func (m LocalCluster) Eventually(status int, command string, texts ...string) string {
	m.T.Helper()
	end := time.Now().Add(Timeout) // a local read does not wait, so a number of tries would not do
	for wait := time.Second; time.Now().Before(end); wait = min(2*wait, Timeout) {
		got, output := m.Try(append(strings.Fields(command), "--wait", wait.String())...)
		lacks := func(text string) bool { return !strings.Contains(output, text) }
		if got == status && !slices.ContainsFunc(texts, lacks) {
			return output
		}
	}
	return m.Want(status, command, texts...)
}

func (m LocalCluster) Status() (st host.ConferenceStatus) {
	m.T.Helper()
	if err := json.Unmarshal([]byte(m.Eventually(0, "status --json")), &st); err != nil {
		m.T.Fatal(err)
	}
	return st
}
