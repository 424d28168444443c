package cluster

import (
	"context"
	"encoding/json"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/terms"
)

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
	m := harness.StartCluster(t)
	m.Do(0, "propose", "truce", "--as", "kyiv")
	ctx, stop := context.WithCancel(t.Context())
	out := &lineWriter{lines: make(chan string, 1000)}
	ended := make(chan int, 1)
	go func() {
		ended <- commands.Run(ctx, []string{"parley", "record", "--follow", "--json", "--as", "london", "--data",
			m.Folder}, strings.NewReader(""), out, os.Stderr)
	}()
	expect := func(sequence uint64, verb terms.Verb) {
		t.Helper()
		select {
		case line := <-out.lines:
			var e terms.Entry
			if err := json.Unmarshal([]byte(line), &e); err != nil || e.Result.Sequence != sequence || e.Move.Verb != verb {
				t.Fatalf("parley record --follow: got %s (error: %v), want move %d with the verb %s", line, err, sequence, verb)
			}
		case <-time.After(harness.Timeout):
			t.Fatalf("parley record --follow has not printed move %d", sequence)
		}
	}
	expect(1, terms.VerbCharter)
	expect(2, terms.VerbPropose)
	m.Stop("london")
	m.Do(0, "consent", "truce", "--as", "kyiv")
	expect(3, terms.VerbConsent)
	stop()
	select {
	case status := <-ended:
		if status != 0 {
			t.Errorf("parley record --follow: exit status %d, want 0", status)
		}
	case <-time.After(harness.Timeout):
		t.Error("parley record --follow was interrupted, but did not end")
	}
}
