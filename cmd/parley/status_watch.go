package main

import (
	"bytes"
	"context"
	"encoding/json"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/report/text"
)

// watchStatus shows the status whenever it has changed, until Ctrl-C. Each round reads the folder
// again, because parley up can change the ports, or found another conference there.
func (e *env) watchStatus(c *cli.Context) error {
	_, onTerminal := terminal(e.stdout)
	for shown := ""; ; {
		now, err := e.statusFrame(c)
		switch {
		case c.Context.Err() != nil:
			return nil
		case err != nil && shown == "":
			return err
		case err != nil:
			now = errorFrame(c, err)
		}
		if now != shown {
			if err := e.print("%s%s", frameStart(c, onTerminal, shown == ""), now); err != nil {
				return err
			}
		}
		shown = now
		if !host.Pause(c.Context, watchPause) {
			return nil
		}
	}
}

// statusFrame returns the status as text or, with --json, as one line.
func (e *env) statusFrame(c *cli.Context) (frame string, err error) {
	err = e.inCluster(func(ctx context.Context, c *cli.Context, s *session) error {
		shown, err := e.readStatus(ctx, c, s)
		if frame = shown.text; c.Bool("json") {
			frame = jsonLine(shown)
		}
		return err
	})(c)
	return frame, err
}

// errorFrame says why there is no status now.
func errorFrame(c *cli.Context, err error) string {
	if c.Bool("json") {
		return jsonLine(map[string]string{"error": err.Error()})
	}
	return "parley: " + text.Clean(err.Error()) + "\n"
}

// frameStart returns what stands before a status. On a terminal, each replaces the one before.
func frameStart(c *cli.Context, onTerminal, first bool) string {
	now := time.Now().Format(time.TimeOnly)
	switch {
	case c.Bool("json"):
		return ""
	case onTerminal:
		return ansi.CursorHomePosition + ansi.EraseEntireScreen + "Last change at " + now + ". Ctrl-C ends this view.\n\n"
	case first:
		return "At " + now + ":\n"
	}
	return "\nAt " + now + ":\n"
}

func jsonLine(v any) string {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	_ = enc.Encode(v) // a status can always be encoded
	return b.String()
}
