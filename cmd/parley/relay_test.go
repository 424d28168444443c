package main

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/wire"
)

// startWithClocks starts a conference that keeps time and allows faults. London leads, and the clock
// of Moscow is a minute slow.
func startWithClocks(t *testing.T) *cluster {
	m := startCluster(t)
	m.stop("kyiv", "london", "moscow")
	for id, ahead := range map[string]time.Duration{"kyiv": 0, "london": 0, "moscow": -time.Minute} {
		c, err := host.LoadConfig(filepath.Join(m.folder, id, host.ConfigFile))
		if err != nil {
			t.Fatal(err)
		}
		c.Chaos = true
		options := host.Options{Tune: func(cfg *node.Config) {
			cfg.Clock = func() time.Time { return time.Now().Add(ahead) }
			cfg.CompareInterval = 500 * time.Millisecond
		}}
		h, err := host.Start(context.Background(), c, options)
		for end := time.Now().Add(timeout); err != nil && time.Now().Before(end); { // see cluster.start
			h, err = host.Start(context.Background(), c, options)
		}
		if err != nil {
			t.Fatal(err)
		}
		m.hosts[id] = h
	}
	m.do(0, "say", "hello", "--as", "moscow")
	m.do(0, "chair", "london")
	return m
}

func (m *cluster) cutLink(a, b string) {
	m.hosts[a].Wire().Faults().Change(b, func(l *wire.Line) { l.Cut = true })
	m.hosts[b].Wire().Faults().Change(a, func(l *wire.Line) { l.Cut = true })
}

// TestACapitalWithABadLinkAndASlowClock leaves Moscow only its link to Kyiv.
func TestACapitalWithABadLinkAndASlowClock(t *testing.T) {
	t.Parallel()
	m := startWithClocks(t)
	for end := time.Now().Add(timeout); !strings.Contains(m.do(0, "status").out, "The clock of moscow is 1m0s behind"); {
		if time.Now().After(end) {
			t.Fatal("parley status does not name the slow clock")
		}
	}
	m.cutLink("london", "moscow")
	m.do(0, "propose", "truce", "--as", "london")
	m.do(0, "object", "truce", "--as", "moscow")
	m.do(0, "say", "No", "--as", "moscow")
	wantText(t, m.do(0, "plan", "truce", "--as", "moscow", "--at", "kyiv").stderr, "the node of kyiv has answered, not that of moscow", "--version 1")
	m.do(0, "plan", "truce", "--as", "moscow", "--at", "moscow")
	m.do(0, "amend", "truce", "--as", "london", "--set", "force=un")
	wantText(t, m.do(1, "consent", "truce", "--as", "moscow").out, "answers version 1", "To read it: parley plan truce")
	m.do(0, "plans", "--as", "moscow", "--at", "moscow")
	wantText(t, m.do(0, "consent", "truce", "--as", "moscow").out, "Moscow consents to v2")
}
