package movecmd

import (
	"context"
	"fmt"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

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
