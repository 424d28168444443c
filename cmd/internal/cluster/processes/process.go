package processes

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/bubble"
)

// process is the operating system's process that runs the machine of a capital. If the machine
// restarts after a crash, it gets a new process.
type process struct {
	cluster *cluster
	capital *capital
	mirror  mirror     // a copy of the capital's state
	before  api.Status // the capital's status at the last call of Status

	paused *standstill // nil unless the process is paused
	awake  atomic.Pointer[wakingTime]

	client *api.Client  // sends requests to the capital's interface
	http   *http.Client // the HTTP client that the field client uses

	*child.Process
	mustRun       atomic.Bool    // while this is true, the end of the process is an error
	stopFollowing func()         // ends the goroutine that runs the method follow
	work          sync.WaitGroup // waits for the end of this goroutine
}

// The timeouts are long, because the computer can be busy.
const (
	startTimeout  = 30 * time.Second     // until the interface answers for the first time
	readyPause    = 5 * time.Millisecond // between two checks whether it answers
	answerTimeout = 20 * time.Second     // for each later request about the status or the faults
)

// connect prepares the requests to a capital's process.
func (w *cluster) connect(c *capital) (*process, error) {
	p := &process{cluster: w, capital: c, mirror: mirror{state: terms.New(terms.Options{})}, stopFollowing: func() {}}
	p.awake.Store(newWakingTime())
	client, err := c.config.Client()
	if err != nil {
		return nil, err
	}
	client.HTTP.Transport = waitTransport{client.HTTP.Transport.(*http.Transport)}
	p.client, p.http = client.OwnInterface(), client.HTTP
	return p, nil
}

// launch starts a capital's process and sets capital.process.
func (w *cluster) launch(c *capital) (*process, error) {
	p, err := w.connect(c)
	if err != nil {
		return nil, err
	}
	file := filepath.Join(c.config.Folder(), host.ConfigFile)
	cmd := exec.Command(w.command[0], append(slices.Clone(w.command[1:]), file)...)
	cmd.Env = bubble.ChildEnv()
	if p.Process, err = child.Start(cmd); err != nil {
		return nil, fmt.Errorf("cannot start %s's process: %w", c.id, err)
	}
	c.process = p
	go func() {
		<-p.Done()
		if p.mustRun.Load() {
			w.fail(p.endedError())
		}
	}()
	return p, nil
}

// endedError returns the error for a process that ended although nobody stopped it.
func (p *process) endedError() error {
	return fmt.Errorf("%s's process exited unexpectedly: %s", p.capital.id, p.ExitReason())
}

// awaitReady waits until the capital's HTTP interface answers.
func (p *process) awaitReady() error {
	ctx, cancel := context.WithTimeoutCause(p.cluster.run.Context, startTimeout, fmt.Errorf("no response within %v (if this "+
		"computer is busy, close other programs, and try again)", startTimeout))
	defer cancel()
	for {
		_, err := p.client.Status(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-p.Done():
			if out, _ := io.ReadAll(p.Stdout); errors.Is(host.ParseFailure(string(out)), host.ErrPortInUse) {
				return fmt.Errorf("%w: %w", host.ErrPortInUse, p.endedError())
			}
			return p.endedError()
		case <-ctx.Done():
			return fmt.Errorf("%s's process is not ready: %w; the last request to this process failed: %w",
				p.capital.id, context.Cause(ctx), err)
		case <-time.After(readyPause):
		}
	}
}

// begin starts to read the capital's moves and elections: see follow. From now on, the run fails if
// the process ends by itself.
func (p *process) begin() {
	p.mustRun.Store(true)
	select {
	case <-p.Done(): // perhaps the process ended before mustRun was set
		p.cluster.fail(p.endedError())
	default:
	}
	p.startFollowing()
}

func (p *process) startFollowing() {
	ctx, stop := context.WithCancel(p.cluster.run.Context)
	p.stopFollowing = stop
	p.work.Go(func() { p.follow(ctx) })
}

// Crash kills the process. It returns when both the process and the goroutine that runs
// [process.follow] have ended.
func (p *process) Crash() {
	p.mustRun.Store(false)
	p.Kill()
	p.release()
}

// release stops reading from the process.
func (p *process) release() {
	p.stopFollowing()
	p.work.Wait()
	p.http.CloseIdleConnections()
	p.capital.process = nil
}

// waitTransport adds the time limit of a move to the HTTP request that submits the move. When this
// time has passed, the capital stops trying, and answers whether the record may have the move.
type waitTransport struct{ *http.Transport }

// waitKey is the key under which a context.Context has the time limit of a move.
type waitKey struct{}

func (t waitTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if wait, ok := r.Context().Value(waitKey{}).(time.Duration); ok {
		r = r.Clone(r.Context())
		q := r.URL.Query()
		q.Set("wait", wait.String())
		r.URL.RawQuery = q.Encode()
	}
	return t.Transport.RoundTrip(r)
}
