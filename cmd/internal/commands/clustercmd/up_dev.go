package clustercmd

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/packaging/build"
	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
)

// capitals are the running capitals of a conference. Each is a process, or they all run in this
// process: see [hosts].
type capitals interface {
	ExitReason(capital string) string // how the capital's process has ended; "" while it runs
	Ended() <-chan struct{}           // closed when all processes have ended
	Started() []string                // ids of the capitals that this command has started as processes
	Failed() ([]string, error)        // ids of the capitals that could not start, and why
	Stop() error                      // stops all capitals
}

// hosts are the capitals of a conference that runs in this process.
type hosts struct {
	end  context.CancelFunc
	work sync.WaitGroup // one goroutine for each capital: see supervise
	errs []error        // by capital: why it could not be stopped or restarted
	lock io.Closer
}

// startInProcess starts all capitals in this process, with their records in memory. This is much
// faster than to start a process for each capital.
func startInProcess(ctx context.Context, e *console.Env, c *host.Conference) (capitals, error) {
	if err := c.AvoidBusyPorts(c.Configs, e.Notices()); err != nil {
		return nil, err
	}
	raftMetrics, err := api.RaftMetrics()
	if err != nil {
		return nil, err
	}
	started := &hosts{errs: make([]error, len(c.Configs))}
	if started.lock, err = c.LockInMemory(); err != nil {
		return nil, err
	}
	ctx, started.end = context.WithCancel(ctx)
	for i, config := range slices.Backward(c.Configs) { // in reverse order: the first voter in Raft can found the conference only when the others run
		capital := &inProcess{config: config, metrics: raftMetrics}
		if err := capital.start(ctx); err != nil {
			return nil, errors.Join(err, started.Stop())
		}
		started.work.Go(func() {
			if started.errs[i] = capital.supervise(ctx); started.errs[i] != nil && ctx.Err() == nil {
				e.PrintErr("parley: %v", started.errs[i])
			}
		})
	}
	return started, nil
}

// ExitReason returns "": the capitals have no processes of their own.
func (h *hosts) ExitReason(string) string { return "" }

// Ended returns a channel that never closes: capitals in this process do not end by themselves.
func (h *hosts) Ended() <-chan struct{} { return nil }

// Started returns nil: the capitals have no processes of their own.
func (h *hosts) Started() []string { return nil }

// Failed returns nothing: capitals in this process start all together, or not at all.
func (h *hosts) Failed() ([]string, error) { return nil, nil }

func (h *hosts) Stop() error {
	h.end()
	h.work.Wait()
	return errors.Join(errors.Join(h.errs...), h.lock.Close())
}

// inProcess is one capital in this process.
type inProcess struct {
	config  *host.Config
	metrics prometheus.Gatherer
	host    *host.Host // closed after a crash, but it still has the record
	page    *live.Page // the page that it serves to browsers
}

func (c *inProcess) start(ctx context.Context) (err error) {
	c.page = live.NewPage(c.config)
	c.host, err = host.Start(ctx, c.config, host.Options{Memory: true, EndWithFolder: true, After: c.host,
		Version: build.Version(), Gather: []prometheus.Gatherer{c.metrics}, Page: c.page})
	return err
}

func (c *inProcess) stop() error {
	ctx, cancel := context.WithTimeout(context.Background(), host.StopTime)
	defer cancel()
	c.page.Close() // otherwise the host would wait for browsers that show the page
	return c.host.Close(ctx)
}

// crashPause is the time between two looks whether a capital in this process should crash or restart.
const crashPause = 50 * time.Millisecond

// supervise obeys parley crash and parley restart, which have no process to kill or start. When ctx
// ends, it stops the capital.
func (c *inProcess) supervise(ctx context.Context) (err error) {
	down := false
	for err == nil && host.Pause(ctx, crashPause) {
		if c.config.Crashed() == down {
			continue
		}
		down = !down
		if down {
			err = c.stop()
		} else {
			err = c.start(ctx)
		}
	}
	if err != nil || down {
		return err
	}
	return c.stop()
}
