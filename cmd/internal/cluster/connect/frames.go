package connect

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/urfave/cli/v2"
	"golang.org/x/term"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/sim/text"
)

// frameReader returns what a command with --watch shows now: a text or, with --json, one line.
type frameReader func(ctx context.Context, c *cli.Context, s *Session, view *Screen) (string, error)

func WatchFlag(usage string) cli.Flag {
	return console.BoolFlag("watch", usage+" until you press Ctrl-C; with --json, print one line per change", "w")
}

// OnceOrWatched is the action of a command with a WatchFlag.
func OnceOrWatched(e *console.Env, once func(context.Context, *cli.Context, *Session) error, frame frameReader) cli.ActionFunc {
	return func(c *cli.Context) error {
		if c.Bool("watch") {
			return watchFrames(e, c, frame)
		}
		return InCluster(once)(c)
	}
}

// watchFrames shows a frame whenever it has changed, until Ctrl-C. Each round reads the folder
// again, because parley up can change the ports, or found another conference there.
func watchFrames(e *console.Env, c *cli.Context, read frameReader) error {
	for shown := ""; ; {
		view, now := screen(e, c), ""
		err := InCluster(func(ctx context.Context, c *cli.Context, s *Session) (err error) {
			now, err = read(ctx, c, s, view)
			return err
		})(c)
		switch {
		case c.Context.Err() != nil:
			return nil
		case err != nil && shown == "":
			return err
		case err != nil:
			now = errorFrame(e, c, err)
		}
		if now = view.fit(now); now != shown {
			if err := e.Print("%s%s", frameStart(c, view, shown == ""), now); err != nil {
				return err
			}
		}
		shown = now
		if !host.Pause(c.Context, WatchPause) {
			return nil
		}
	}
}

// Screen is the size of a terminal on which each status replaces the one before. If it is nil, each
// status follows the one before, whole.
type Screen struct{ Width, height int }

// screen returns the present size of the terminal, or nil for a pipe and for JSON.
func screen(e *console.Env, c *cli.Context) *Screen {
	fd, onTerminal := console.Terminal(e.Stdout)
	if !onTerminal || c.Bool("json") {
		return nil
	}
	width, height, _ := term.GetSize(fd) // 0 if it does not know its size
	return &Screen{cmp.Or(width, 80), cmp.Or(height, 24)}
}

// Room returns how many lines a frame can have. One more is for frameStart, and one for the cursor.
func (s *Screen) Room() int { return max(s.height-2, 1) }

// fit cuts off what the screen has no room for, because it would scroll the table away. Empty lines go first.
// A command is shown whole or not at all. The terminal continues a long one in the next rows, so it can still be copied.
func (s *Screen) fit(frame string) string {
	if s == nil {
		return frame
	}
	room := s.Room()
	lines := strings.Split(strings.TrimRight(frame, "\n"), "\n")
	if len(lines) > room {
		lines = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
	}
	fitted := ""
	for _, line := range lines {
		if !advice.IsCommand(line) {
			line = ansi.Truncate(line, s.Width, "…")
		}
		rows := strings.Count(ansi.Hardwrap(line, s.Width, true), "\n") + 1
		if rows > room {
			break
		}
		room -= rows
		fitted += line + "\n"
	}
	return fitted
}

// errorFrame says why there is no status now.
func errorFrame(e *console.Env, c *cli.Context, err error) string {
	if c.Bool("json") {
		return console.JSONLine(map[string]string{"error": err.Error()})
	}
	return e.Wrap(c, "parley: "+text.Clean(err.Error())) + "\n"
}

// frameStart returns what stands before a status. On a terminal, each replaces the one before.
func frameStart(c *cli.Context, view *Screen, first bool) string {
	now := time.Now().Format(time.TimeOnly + " MST")
	switch {
	case c.Bool("json"):
		return ""
	case view != nil:
		head := "Last change at " + now + ". Ctrl-C to quit; leave out --watch for details."
		return ansi.CursorHomePosition + ansi.EraseEntireScreen + view.fit(head)
	case first:
		return "At " + now + ":\n"
	}
	return "\nAt " + now + ":\n"
}

// WatchPause is how long parley up waits before it asks the capitals for their states again.
const WatchPause = 500 * time.Millisecond
