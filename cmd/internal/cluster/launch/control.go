package launch

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/support/textfile"
)

// ControlWarning follows the address of a page with controls.
const ControlWarning = "Keep this link private: it can act as any capital."

const (
	maxRequest = 16 << 10 // bytes in the request for a command

	// maxUnderWay limits the repairs that run at once and, separately, all other commands. A browser opens only six
	// connections to a server. Each waiting command holds one, and Heal needs another.
	maxUnderWay = 3
)

func ControlFlag(usage string) cli.Flag { return console.BoolFlag("control", usage) }

// Control serves a cluster's live page with the control panel. The caller must call Close.
type Control struct {
	Address string

	server *live.Server
	stop   context.CancelFunc
	folder string
	check  func(context.Context) error // returns why no command may run now
	run    func(args []string) (commandResult, error)

	repairs, others chan struct{} // each has a value for every such command that is under way
}

// ServeControl serves the page p at a second address, with controls for the cluster in a folder.
// With --control, the command that verb names prints a new link.
func ServeControl(ctx context.Context, e *console.Env, p *live.Server, port int, folder, verb string) (*Control, error) {
	cluster, err := openControlled(ctx, folder)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(ctx)
	// A command runs to its end even if the page is closed, because it notes what it did.
	c := newControl(folder, cluster.check, func(args []string) (commandResult, error) { return runOwn(ctx, e, args) })
	start := map[string]any{"again": newLinkCommand(verb, folder), "record": advice.LineOn("record", "", advice.Flag("data", folder)...)}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /command", c.serveCommand)
	mux.HandleFunc("GET /choices", func(w http.ResponseWriter, _ *http.Request) {
		if _, err := cluster.reopen(); err != nil {
			http.Error(w, err.Error(), http.StatusConflict)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(cluster.choices()) // an error means that the page is closed
	})
	if c.server, err = p.Control(ctx, port, start, mux); err != nil {
		stop()
		return nil, err
	}
	c.Address, c.stop = c.server.Address, stop
	return c, nil
}

// newLinkCommand always has --data, because a page's commands are pasted into another shell.
func newLinkCommand(verb, folder string) string {
	return advice.LineOn(verb, "", append([]string{"--control"}, advice.Flag("data", folder)...)...)
}

func newControl(folder string, check func(context.Context) error, run func([]string) (commandResult, error)) *Control {
	return &Control{folder: folder, check: check, run: run,
		repairs: make(chan struct{}, maxUnderWay), others: make(chan struct{}, maxUnderWay)}
}

// Close stops the server, interrupts the commands that are under way, and waits until they have ended.
func (c *Control) Close() {
	c.stop()
	c.server.Close()
	for range maxUnderWay {
		c.repairs <- struct{}{}
		c.others <- struct{}{}
	}
}

// serveCommand refuses a request in plain text, or answers in two lines of JSON: the command, and then its result.
func (c *Control) serveCommand(w http.ResponseWriter, r *http.Request) {
	q, status, err := readCommand(w, r)
	if err != nil {
		refuse(w, status, err)
		return
	}
	args, err := q.arguments(c.folder)
	if err != nil {
		refuse(w, http.StatusForbidden, err)
		return
	}
	underWay := c.others
	if slices.Contains(pageRepairs, q.Verb) {
		underWay = c.repairs
	}
	select {
	case underWay <- struct{}{}:
		defer func() { <-underWay }()
	default:
		refuse(w, http.StatusTooManyRequests,
			fmt.Errorf("%d commands are still running; try again when one of them has finished", maxUnderWay))
		return
	}
	if err := c.check(context.WithoutCancel(r.Context())); err != nil { // a cancelled check would see no node
		refuse(w, http.StatusConflict, err)
		return
	}
	w.Header().Set("Content-Type", "application/x-ndjson")
	send := func(key string, value any) { // an error means that the page is closed
		_ = json.NewEncoder(w).Encode(map[string]any{key: value})
		_ = http.NewResponseController(w).Flush()
	}
	send("progress", child.ShellLine(args...))
	if result, err := c.run(args); err != nil {
		send("error", "The command did not finish: "+err.Error())
	} else {
		send("answer", result)
	}
}

// readCommand returns the command in a request, or else an error and its HTTP status.
func readCommand(w http.ResponseWriter, r *http.Request) (q pageCommand, status int, err error) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxRequest))
	if _, isTooLarge := errors.AsType[*http.MaxBytesError](err); isTooLarge {
		return q, http.StatusRequestEntityTooLarge,
			fmt.Errorf("the request is larger than %d KiB; shorten the text, or use a terminal", maxRequest>>10)
	}
	if err == nil {
		err = textfile.Unmarshal(body, &q)
	}
	if err != nil {
		return q, http.StatusBadRequest, fmt.Errorf("the request cannot be read (%w); reload the page", err)
	}
	return q, http.StatusOK, nil
}

func refuse(w http.ResponseWriter, status int, why error) {
	http.Error(w, "Nothing was done: "+why.Error(), status)
}
