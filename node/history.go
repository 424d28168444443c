package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// After a restore from an old backup, the record can continue with other moves than before. To
// distinguish the new record from the old one, each founding and each restore begins a "history"
// with a random id. Capitals whose records belong to different histories refuse to connect.
//
// After a restore, the capitals get the new id in one of two ways. If all voters are restored at
// once, the restore stores the id for them. Capitals that are restored one by one agree on an id
// when they connect: see join.go. The first leader then records a move that names the id, before
// any other move.
//
// A converted record of the first release has no id. Its first leader chooses one, and all capitals
// take it from the record: see findHistory.

// History returns the id of the history to which this capital's record belongs. It returns "" if
// the record has none yet, or if the id cannot be read.
func (n *Node) History() string {
	if id := n.history.get(); id != "" {
		return id
	}
	id, err := n.stores.History()
	if err != nil {
		return ""
	}
	n.history.set(id) // it does not change while the capital runs
	return id
}

// ErrHistoryBegins: the conference was just founded or restored. The leader accepts no moves until
// it has recorded the id of the new history.
var ErrHistoryBegins = errors.New("the cluster was just created or restored and is not accepting moves yet")

// checkHistory returns ErrHistoryBegins if the record has the founding move, but does not name this
// capital's history yet. Then the leader must record the history's id before any other move.
func (n *Node) checkHistory() error {
	if n.historyRecorded.Load() {
		return nil
	}
	own, founded, named := n.History(), false, ""
	n.fsm.View(func(s *terms.State) { founded, named = s.Charter() != nil, s.History() })
	if !founded {
		return nil
	}
	if own == "" {
		if converted, _ := n.stores.Converted(); converted && named == "" {
			return ErrHistoryBegins
		}
		return nil
	}
	if named != own {
		return ErrHistoryBegins
	}
	n.historyRecorded.Store(true)
	return nil
}

// RecordHistory records a move with the id of this capital's history, if the capital leads and the
// record does not have the id yet. Package host calls RecordHistory until it returns nil.
// ErrHistoryBegins means that this capital does not lead, or does not have the id yet.
func (n *Node) RecordHistory(ctx context.Context) error {
	ctx, end, err := n.begin(ctx)
	if err != nil {
		return err
	}
	defer end()
	switch {
	case n.History() == "":
		return n.findHistory(ctx)
	case n.checkHistory() == nil:
		return nil
	case !n.IsLeader():
		return ErrHistoryBegins
	}
	return n.recordHistory(ctx, n.History())
}

// findHistory gives an id to a record that has begun without one. It returns nil once this capital
// has stored the id that the record names.
func (n *Node) findHistory(ctx context.Context) error {
	r, raftErr := n.currentRaft()
	own, err := n.readStored()
	if err != nil || raftErr != nil || own.isFresh() || own.history != "" { // join.go gets the id for fresh stores
		return cmp.Or(err, ErrHistoryBegins)
	}
	leads := n.IsLeader() && n.barrier(ctx, r) == nil // an id that an earlier attempt has chosen is applied now
	founded, named := false, ""
	n.fsm.View(func(s *terms.State) { founded, named = s.Charter() != nil, s.History() })
	if named != "" {
		return n.stores.SetHistory(named)
	}
	if !leads || !founded {
		return ErrHistoryBegins
	}
	return cmp.Or(n.recordHistory(ctx, storage.NewHistory()), ErrHistoryBegins)
}

// recordHistory records the move that begins a history.
func (n *Node) recordHistory(ctx context.Context, id string) error {
	reason, err := n.stores.HistoryReason()
	if err != nil {
		return err
	}
	move := terms.Move{Verb: terms.VerbHistory, History: id, Text: reason}
	n.fsm.View(func(s *terms.State) { move.Conference, move.Time = s.Charter().Conference, s.Now() })
	encoded, err := move.AsSubmission().Encode()
	if err != nil {
		return err
	}
	results, _, err := n.apply(ctx, &move, encoded)
	if err != nil {
		return fmt.Errorf("cannot record the new history id %s: %w", move.History, err)
	}
	if results[0].Refused {
		return fmt.Errorf("cannot record the new history id %s: %s", move.History, results[0].Reason)
	}
	return nil
}
