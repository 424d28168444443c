package movecmd

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// answerText returns the row of a move, after the word that scripts read.
func answerText(e *console.Env, c *cli.Context, s *connect.Session, m *terms.Move, a *api.MoveAnswer) string {
	if c.Bool("json") {
		return ""
	}
	words, style := s.Words(s.Charter), e.Style(c)
	notes := text.NewPage(style)
	note := func(line string) { notes.Line(e.Wrap(c, text.Clean(line))) } // it keeps commands whole
	word := map[node.Outcome]string{node.Recorded: "RECORDED:", node.Refused: "REFUSED:"}[a.Outcome]
	var row string
	if word != "" && a.Sequence > 0 {
		row = report.Answer(words, word, recordUpTo(c.Context, s, m, a), style)
	} else {
		if a.MayBeRecorded {
			word = cmp.Or(word, "UNKNOWN:")
		}
		row = report.NoAnswer(words, cmp.Or(word, "NOT RECORDED:"), m, style)
		reason := wording.Clean(a.Reason)
		if a.Outcome == node.Unknown { // advice can have a line for each step; a refusal can quote a user's text
			reason = text.Clean(a.Reason)
		}
		if !strings.HasPrefix(reason, m.Capital) { // an id keeps its spelling
			reason = text.UpperFirst(reason)
		}
		note(strings.TrimRight(reason, ".") + ".")
	}
	if a.Repeat {
		note("This move had already been recorded.")
	}
	if a.Unsaved {
		note(fmt.Sprintf("WARNING: the data file on %s's node was deleted, moved or replaced. "+
			"Run %s now, then check %s.", m.Capital, s.Command("backup", "-o", "FILE"), s.Command("status")))
	}
	if m.Verb == terms.VerbPropose && a.Outcome == node.Recorded {
		return row + notes.String() + e.Wrap(c, s.ReadCure(c.Context, m.Plan))
	}
	return row + notes.String()
}

// recordUpTo returns an excerpt of the record that explains a move, and ends with it. If the row needs no more, or the
// rest cannot be read at once, it returns only that move.
func recordUpTo(ctx context.Context, s *connect.Session, m *terms.Move, a *api.MoveAnswer) []terms.Entry {
	own := terms.Entry{Index: a.Index, Move: *m, Result: a.Result}
	own.Move.Version = cmp.Or(a.Version, m.Version)
	if m.Verb == terms.VerbSay && len(a.Events) == 0 {
		return []terms.Entry{own}
	}
	ctx = api.WithWait(ctx, 2*connect.LookUpTime)
	from, consistency := s.OwnInterface(), node.Local
	page, err := from.Record(ctx, a.Sequence, 1, consistency)
	if err == nil && len(page.Entries) == 0 { // its node has not applied the move yet
		from, consistency = s.Reader, node.Linearizable
		page, err = from.Record(ctx, a.Sequence, 1, consistency)
	}
	if err != nil || len(page.Entries) == 0 {
		return []terms.Entry{own}
	}
	excerpt, err := connect.ReadExcerpt(ctx, from, record.FocusOnEffects(page.Entries[0]), consistency, nil)
	if err != nil {
		return []terms.Entry{own}
	}
	return append(connect.UpTo(excerpt, a.Sequence-1), page.Entries[0])
}
