package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/urfave/cli/v2"
	"golang.org/x/term"

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/report/text"
)

// frameReader returns what a command with --watch shows now: a text or, with --json, one line.
type frameReader func(ctx context.Context, c *cli.Context, s *session, view *screen) (string, error)

func watchFlag(usage string) cli.Flag {
	return boolFlag("watch", usage+", until Ctrl-C; with --json, one line each", "w")
}

// onceOrWatched is the action of a command with a watchFlag.
func (e *env) onceOrWatched(once func(context.Context, *cli.Context, *session) error, frame frameReader) cli.ActionFunc {
	return func(c *cli.Context) error {
		if c.Bool("watch") {
			return e.watchFrames(c, frame)
		}
		return e.inCluster(once)(c)
	}
}

// watchFrames shows a frame whenever it has changed, until Ctrl-C. Each round reads the folder
// again, because parley up can change the ports, or found another conference there.
func (e *env) watchFrames(c *cli.Context, read frameReader) error {
	for shown := ""; ; {
		view, now := e.screen(c), ""
		err := e.inCluster(func(ctx context.Context, c *cli.Context, s *session) (err error) {
			now, err = read(ctx, c, s, view)
			return err
		})(c)
		switch {
		case c.Context.Err() != nil:
			return nil
		case err != nil && shown == "":
			return err
		case err != nil:
			now = e.errorFrame(c, err)
		}
		if now = view.fit(now); now != shown {
			if err := e.print("%s%s", frameStart(c, view, shown == ""), now); err != nil {
				return err
			}
		}
		shown = now
		if !host.Pause(c.Context, watchPause) {
			return nil
		}
	}
}

// screen is the size of a terminal on which each status replaces the one before. If it is nil, each
// status follows the one before, whole.
type screen struct{ width, height int }

// screen returns the present size of the terminal, or nil for a pipe and for JSON.
func (e *env) screen(c *cli.Context) *screen {
	fd, onTerminal := terminal(e.stdout)
	if !onTerminal || c.Bool("json") {
		return nil
	}
	width, height, _ := term.GetSize(fd) // 0 if it does not know its size
	return &screen{cmp.Or(width, 80), cmp.Or(height, 24)}
}

// room returns how many lines a frame can have. One more is for frameStart, and one for the cursor.
func (s *screen) room() int { return max(s.height-2, 1) }

// fit cuts off what the screen has no room for, because it would scroll the table away. Empty lines go first.
func (s *screen) fit(frame string) string {
	if s == nil {
		return frame
	}
	room := s.room()
	lines := strings.Split(strings.TrimRight(frame, "\n"), "\n")
	if len(lines) > room {
		lines = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
	}
	fitted := ""
	for _, line := range lines[:min(room, len(lines))] {
		fitted += ansi.Truncate(line, s.width, "…") + "\n"
	}
	return fitted
}

// briefStatus returns the status for a screen, with the most important first. The screen cuts the line of each plan.
func (e *env) briefStatus(ctx context.Context, c *cli.Context, s *session, width int) (string, error) {
	st := s.Status(ctx, s.reader, s.consistency)
	frame := statusHead(st) + "\n\n" + e.nodeTable(statusRows(s, st.Capitals), min(width, e.style(c).Width)) + "\n"
	if len(st.Plans) > 0 {
		plans, err := s.planLines(ctx, st.Plans, text.Options{Width: math.MaxInt32})
		if err != nil {
			return "", err
		}
		frame += s.stalenessText(st) + plans + "\n"
	}
	return frame + e.wrap(c, marginText(st)+s.troubleText(st)+s.versionsText(st, c.Bool("verbose"))), nil
}

func (e *env) statusFrame(ctx context.Context, c *cli.Context, s *session, view *screen) (string, error) {
	if view != nil {
		return e.briefStatus(ctx, c, s, view.width)
	}
	shown, err := e.readStatus(ctx, c, s)
	if c.Bool("json") {
		return jsonLine(shown), err
	}
	return shown.text, err
}

// errorFrame says why there is no status now.
func (e *env) errorFrame(c *cli.Context, err error) string {
	if c.Bool("json") {
		return jsonLine(map[string]string{"error": err.Error()})
	}
	return e.wrap(c, "parley: "+text.Clean(err.Error())) + "\n"
}

// frameStart returns what stands before a status. On a terminal, each replaces the one before.
func frameStart(c *cli.Context, view *screen, first bool) string {
	now := time.Now().Format(time.TimeOnly)
	switch {
	case c.Bool("json"):
		return ""
	case view != nil:
		head := "Last change at " + now + ". Ctrl-C ends this view; parley " + c.Command.Name + " shows more."
		return ansi.CursorHomePosition + ansi.EraseEntireScreen + view.fit(head)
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
