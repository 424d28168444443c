package movecmd

import (
	"context"
	"fmt"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// tellGuess says on standard error what a yes has gone to, if it has named no version or no length, and there were several.
func tellGuess(e *console.Env, c *cli.Context, s *connect.Session, m *terms.Move, a *api.MoveAnswer) {
	ctx, cancel := context.WithTimeout(c.Context, connect.DefaultWait)
	defer cancel()
	told := ""
	switch {
	case a.Outcome == node.Recorded && lacksLength(s, m):
		told = guessedLength(ctx, s, m, a.Sequence)
	case (a.Outcome == node.Recorded || a.MayBeRecorded) && api.LacksVersion(m):
		amended := connect.VersionMadeBy(&terms.Entry{Move: *m, Result: a.Result}) - 1
		told = guessedVersion(ctx, s, m, max(a.Version, amended))
	}
	if told != "" {
		e.PrintErr("parley: warning: %s", text.Clean(told))
	}
}

func guessedVersion(ctx context.Context, s *connect.Session, m *terms.Move, version int) string {
	if version <= 1 {
		return ""
	}
	record, _ := newestRecord(ctx, s) // the move is sent, so the warning is due even without the changes
	words := wording.WordsForCommands(s.Charter)
	proposed := 0
	for i := range record {
		x := &record[i]
		words.Take(x)
		if made := connect.VersionMadeBy(x); x.Move.Plan == m.Plan && x.Move.Verb == terms.VerbPropose && made <= version {
			proposed = max(proposed, made)
		}
	}
	told := fmt.Sprintf("no --version given, so Parley assumed version %d.\n", version)
	told += changesOf(s.Charter, record, m.Plan, version)
	if d := words.DraftOf(m.Plan, version); d != nil && proposed > 1 { // a new proposal can change anything
		lines := append([]string{fmt.Sprintf("Version %d reads:", version)}, words.WholeDraft(d).Lines()...)
		told += strings.Join(console.NamesOf(lines, text.OneLine), "\n  ") + "\n"
	}
	return told + "Use --version to make sure that you vote on the version you have read."
}

// newestRecord returns the record of any node, and what the leader adds to it if one answers soon.
func newestRecord(ctx context.Context, s *connect.Session) (record []terms.Entry, err error) {
	take := func(x *terms.Entry) error {
		record = append(record, *x)
		return nil
	}
	if err := s.EachMove(ctx, 1, node.Local, take); err != nil {
		return nil, err
	}
	limited, cancel := context.WithTimeout(ctx, connect.LookUpTime)
	defer cancel()
	_ = s.EachMove(limited, uint64(len(record))+1, node.Linearizable, take)
	return record, nil
}

// changesOf says how a plan has come to a version: whether it was proposed again, and who has changed what since.
func changesOf(charter *terms.Charter, record []terms.Entry, plan string, upTo int) string {
	words := wording.WordsForCommands(charter)
	var proposal, amendments string
	for i := range record {
		m, version := &record[i].Move, connect.VersionMadeBy(&record[i])
		if m.Plan != plan || version == 0 || version > upTo { // the record may have grown since
			continue
		}
		author := words.Amid([]string{m.Capital})
		if m.Verb == terms.VerbAmend {
			changes := words.Articles(m.Set)
			if len(m.Drop) > 0 {
				changes = append(changes, words.Terms(m.Drop)+" removed")
			}
			amendments += fmt.Sprintf("Version %d, by %s: %s.\n", version, author, strings.Join(changes, "; "))
		} else if version > 1 {
			proposal, amendments = fmt.Sprintf("%s was proposed again by %s, as version %d.\n", plan, author, version), ""
		}
	}
	if amendments != "" {
		amendments = plan + " was amended.\n" + amendments
	}
	return proposal + amendments
}
