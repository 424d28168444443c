//go:build unix

package wire

import (
	"bytes"
	"math/rand/v2"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"
)

// TestPausesFailNoTestOfRaft freezes the tests of Raft at random moments, as a busy machine does.
// Each pause is longer than a leader's lease, so it can cause an election.
func TestPausesFailNoTestOfRaft(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: tests in a process that is paused")
	}
	const seed, pauses = 1, 8
	random := rand.New(rand.NewPCG(seed, 0))
	var output bytes.Buffer
	tests := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestRaft(ElectsAndCommits|WithFaults)$")
	tests.Stdout, tests.Stderr = &output, &output
	if err := tests.Start(); err != nil {
		t.Fatal(err)
	}
	for range pauses {
		time.Sleep(time.Duration(random.IntN(900)) * time.Millisecond)
		_ = tests.Process.Signal(syscall.SIGSTOP) // the tests may have ended
		time.Sleep(time.Duration(400+random.IntN(800)) * time.Millisecond)
		_ = tests.Process.Signal(syscall.SIGCONT)
	}
	if err := tests.Wait(); err != nil {
		t.Errorf("seed %d: %v\n%s", seed, err, &output)
	}
}
