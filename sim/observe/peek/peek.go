// Package peek lets a test read the nodes of a run, to compare them with what the run reports. Inside
// package sim, such tests would make Go compile all pages and reports again.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package peek

import (
	"context"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/storage"
)

// Machine is the node of a capital, with its disk.
type Machine struct {
	Node *node.Node // nil while it is down
	Disk storage.Stores
}

// Run is a run in this process, with Options.Watch.
type Run struct {
	RaftTime func() time.Duration
	Machines func() []Machine // in the order of the charter; nil once the run has ended
}

type key struct{}

// Into returns a context with which sim.Play fills in run before it begins.
func Into(ctx context.Context, run *Run) context.Context { return context.WithValue(ctx, key{}, run) }

// Offer hands a run to whoever has asked for it with Into.
func Offer(ctx context.Context, run Run) {
	if asked, ok := ctx.Value(key{}).(*Run); ok {
		*asked = run
	}
}
