package movecmd

import (
	"context"
	"fmt"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// focusOn returns the focus on the plan or the step of a move.
func focusOn(m *terms.Move) record.Focus { return record.FocusOn(terms.Entry{Move: *m}) }

// newestRecord returns the moves on the subject of a move that any node has, and those that the leader adds if one answers soon.
func newestRecord(ctx context.Context, s *connect.Session, m *terms.Move) ([]terms.Entry, error) {
	excerpt, err := s.Excerpt(ctx, focusOn(m), node.Local)
	if err != nil {
		return nil, err
	}
	return s.WithNewest(ctx, focusOn(m), excerpt), nil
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
