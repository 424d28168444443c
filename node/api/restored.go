package api

import (
	"context"
	"fmt"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// A restore drops the versions that came after the backup, and new texts get their numbers. So a yes that
// names such a number may mean a text that is gone, unless this process has shown the version to the capital.

// checkNamedVersion says why a yes that names its version is refused, or returns "".
func (s *server) checkNamedVersion(ctx context.Context, m *terms.Move) (refusal string, err error) {
	isSeen := m.Version <= max(1, s.texts.of(m.Plan).version)
	if !isYes(m) || isSeen || s.opt.AnswerUnseen {
		return "", nil
	}
	if s.mayLackRestore(ctx, m) {
		if _, err := s.capital.Read(ctx, node.Linearizable, func(*terms.State) {}); err != nil {
			return "", err
		}
	}
	if s.ownMove(ctx, m.Number) != nil { // the record has decided on this number
		return "", nil
	}
	inBackup := versionRestored(s.capital.Moves(), m.Plan)
	if inBackup == 0 || m.Version <= inBackup {
		return "", nil
	}
	return fmt.Sprintf("the cluster was restored from a backup that had version %d of %.64s, so version %d may now be "+
		"another text than before. Read the plan at %s's own node, and vote again", inBackup, m.Plan, m.Version, s.capital.ID()), nil
}

// mayLackRestore reports whether this node may have yet to receive a restore that precedes the version of a move.
func (s *server) mayLackRestore(ctx context.Context, m *terms.Move) bool {
	if s.capital.Moves().TextOf(m.Plan).Version >= m.Version {
		return false
	}
	recorded := ""
	_, _ = s.capital.Read(ctx, node.Local, func(state *terms.State) { recorded = state.History() })
	return recorded == "" || recorded != s.capital.Stats().History
}

// versionRestored returns the version of a plan in the first restored backup that had the plan, or 0.
func versionRestored(moves record.Moves, plan string) (first int) {
	for i, e := range moves.Notable() {
		m := &e.Move
		if m.Verb != terms.VerbHistory || m.Text == "" { // without a reason, an upgrade has begun the history
			continue
		}
		if version := moves.First(i).TextOf(plan).Version; version > 0 {
			first = version
		}
	}
	return first
}
