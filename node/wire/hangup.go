package wire

import (
	"context"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/system"
)

var _ node.Prober = (*Wire)(nil)

// probeEvery is the pause between two looks of IsGone. An ending process closes its sockets one after the other.
const probeEvery = 2 * time.Millisecond

// OnHangUp implements node.Prober.
func (w *Wire) OnHangUp(f func(capital string)) { w.hungUp.Store(&f) }

// CloseIdle implements node.Prober.
func (w *Wire) CloseIdle() { w.transport.CloseStreams() }

// IsGone implements node.Prober. A refusal alone is not enough, because a firewall can refuse new connections
// while an open one still carries heartbeats. Behind a simulated partition, no port can be seen.
func (w *Wire) IsGone(ctx context.Context, capital string) bool {
	for !w.faults.Blocks(capital) {
		if w.countRaftConns(capital, 0) == 0 {
			if err := w.Connect(ctx, capital); err == nil || system.IsRefused(err) {
				return err != nil
			}
		}
		select {
		case <-time.After(probeEvery):
		case <-ctx.Done():
			return false
		}
	}
	return false
}

// countRaftConns changes the number of Raft connections that a capital has opened to this one, and returns it.
func (w *Wire) countRaftConns(capital string, change int) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.raftConns[capital] += change
	return w.raftConns[capital]
}

// endRaftConn notes that one of these connections has ended.
func (w *Wire) endRaftConn(capital string) {
	wasLast := w.countRaftConns(capital, -1) == 0
	if report := w.hungUp.Load(); wasLast && report != nil && w.ctx.Err() == nil {
		(*report)(capital)
	}
}
