package cluster

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/wire"
)

// startWithClocks starts a conference that keeps time and allows faults. London leads, and the clock
// of Moscow is a minute slow.
func startWithClocks(t *testing.T) *harness.Cluster {
	m := harness.StartCluster(t)
	m.Stop("kyiv", "london", "moscow")
	for id, ahead := range map[string]time.Duration{"kyiv": 0, "london": 0, "moscow": -time.Minute} {
		c, err := host.LoadConfig(filepath.Join(m.Folder, id, host.ConfigFile))
		if err != nil {
			t.Fatal(err)
		}
		c.Chaos = true
		options := host.Options{Tune: func(cfg *node.Config) {
			cfg.Clock = func() time.Time { return time.Now().Add(ahead) }
			cfg.CompareInterval = 500 * time.Millisecond
		}}
		h, err := host.Start(context.Background(), c, options)
		for end := time.Now().Add(harness.Timeout); err != nil && time.Now().Before(end); { // see cluster.start
			h, err = host.Start(context.Background(), c, options)
		}
		if err != nil {
			t.Fatal(err)
		}
		m.Hosts[id] = h
	}
	m.Do(0, "say", "hello", "--as", "moscow")
	m.Do(0, "chair", "london")
	return m
}

func cutLink(m *harness.Cluster, a, b string) {
	m.Hosts[a].Wire().Faults().Change(b, func(l *wire.Line) { l.Cut = true })
	m.Hosts[b].Wire().Faults().Change(a, func(l *wire.Line) { l.Cut = true })
}

// TestACapitalWithABadLinkAndASlowClock leaves Moscow only its link to Kyiv.
func TestACapitalWithABadLinkAndASlowClock(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := startWithClocks(t)
	for end := time.Now().Add(harness.Timeout); !strings.Contains(m.Do(0, "status").Out, "Moscow's clock is 1m behind"); {
		if time.Now().After(end) {
			t.Fatal("parley status does not name the slow clock")
		}
	}
	cutLink(m, "london", "moscow")
	m.Do(0, "propose", "truce", "--as", "london")
	m.Do(0, "object", "truce", "--as", "moscow")
	m.Do(0, "say", "No", "--as", "moscow")
	harness.WantText(t, m.Do(0, "plan", "truce", "--as", "moscow", "--at", "kyiv").Stderr, "read from kyiv's node instead of moscow's", "--version 1")
	m.Do(0, "plan", "truce", "--as", "moscow", "--at", "moscow")
	m.Do(0, "amend", "truce", "--as", "london", "--set", "force=un")
	harness.WantText(t, m.Do(1, "consent", "truce", "--as", "moscow").Out, "refers to version 1", "To read it: parley plan truce")
	m.Do(0, "plans", "--as", "moscow", "--at", "moscow")
	harness.WantText(t, m.Do(0, "consent", "truce", "--as", "moscow").Out, "Moscow consents to v2")
}
