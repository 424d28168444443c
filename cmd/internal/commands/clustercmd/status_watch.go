package clustercmd

import (
	"context"
	"math"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/sim/text"
)

// briefStatus returns the status for a screen, with the most important first. The screen cuts the line of each plan.
func briefStatus(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session, width int) string {
	st, expulsions := s.MembersStatus(ctx)
	frame := statusHead(st) + "\n\n" + nodeTable(e, statusRows(s, st.Capitals), min(width, e.Style(c).Width)) + "\n"
	frame += e.Wrap(c, expulsions)
	if len(st.Plans) > 0 {
		plans := planLines(ctx, s, st, text.Options{Width: math.MaxInt32})
		frame += stalenessText(s, st) + plans + "\n"
	}
	notes := marginText(st) + troubleText(s, st) + versionsText(s, st, c.Bool("verbose"))
	return frame + e.Wrap(c, notes+connect.Paragraph(s.UnreadableText())) // the screen has erased the warning
}

func statusFrame(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session, view *connect.Screen) (string, error) {
	if view != nil {
		return briefStatus(ctx, e, c, s, view.Width), nil
	}
	shown := readStatus(ctx, e, c, s)
	if c.Bool("json") {
		return console.JSONLine(shown), nil
	}
	return shown.text, nil
}
