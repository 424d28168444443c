// Package cluster tests the commands that found, use, break and repair a cluster, on real nodes.
package cluster

import (
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestMain(m *testing.M) {
	connect.DefaultWait = harness.Timeout // also in child processes, which run this function too
	harness.Main(func() int { return browser.Run(m) })
}

// skipVariant is for a variation on another short test. With -short, it runs only under the race
// detector, which sees no long tests.
func skipVariant(t *testing.T) {
	t.Helper()
	if !harness.RaceEnabled {
		skipIfShort(t)
	}
}

func skipIfShort(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("NOT RUN with -short")
	}
}
