package harness

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// Timeout limits most waits in these tests. It is long, because the computer may be busy.
const Timeout = depth.Patience

// WantText checks that a text has all these phrases, wherever its lines break.
func WantText(t *testing.T, text string, words ...string) {
	t.Helper()
	for _, w := range words {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), w) {
			t.Errorf("want %q in the output of parley, got:\n%s", w, text)
		}
	}
}

// WaitUntil waits until something is true.
func WaitUntil(t testing.TB, what string, isTrue func() bool) {
	t.Helper()
	for end := time.Now().Add(Timeout); !isTrue(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("waited in vain until %s", what)
		}
	}
}

// AwaitApplied waits until all running nodes of a folder have applied what was recorded.
func AwaitApplied(t testing.TB, folder string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), Timeout)
	defer cancel()
	configs, err := host.Configs(folder)
	if err == nil {
		err = host.AwaitApplied(ctx, configs...)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// IsFile reports whether a path names a regular file.
func IsFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}
