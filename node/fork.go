package node

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/record"
)

// ErrForked: this capital's record has forked, which means that it has other moves than the records
// of the others. So this capital serves no reads. If a majority has another record, this capital
// also takes no part in Raft.
var ErrForked = errors.New("this node's record differs from the records of the other nodes")

// fork is what a capital knows about a difference between its record and the others'.
type fork struct {
	mu             sync.Mutex    // protects reason, undecidedCount and confirmed
	reason         string        // how the records differ; "" if no difference is known
	undecidedCount int           // how many successive calls of the method set got a difference
	confirmed      bool          // a majority of the voters has another record
	stopped        chan struct{} // closed when Raft has stopped because of the difference
}

func newFork() fork { return fork{stopped: make(chan struct{})} }

// currentReason returns how the records differ, or "" if no difference is known.
func (f *fork) currentReason() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.reason
}

// isConfirmed reports whether it is certain that a majority has another record.
func (f *fork) isConfirmed() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.confirmed
}

// confirm stores that a majority has another record. It returns false if this was already known.
func (f *fork) confirm(reason string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.confirmed {
		return false
	}
	f.reason, f.confirmed = reason, true
	return true
}

// set stores the result of a comparison. The parameter "reason" says how the records differ. It is
// "" if a majority has the same record as this capital. changed is true if reads must stop now or
// can start again. A difference counts only if two successive calls of set get one.
func (f *fork) set(reason string) (changed bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.confirmed {
		return false
	}
	if f.undecidedCount++; reason == "" {
		f.undecidedCount = 0
	} else if f.undecidedCount == 1 { // compare again before reads stop: another capital may just be starting
		return false
	}
	changed = (f.reason == "") != (reason == "")
	f.reason = reason
	return changed
}

// err returns an error that wraps ErrForked if this capital must not serve reads.
func (f *fork) err() error {
	if reason := f.currentReason(); reason != "" {
		return fault.Errorf(ErrForked, "%s", reason)
	}
	return nil
}

// Forked returns a channel that is closed when Raft has stopped here because a majority has another
// record. To continue, close this node, and start a new node on empty stores.
func (n *Node) Forked() <-chan struct{} { return n.fork.stopped }

// findFork compares the voters' answers with this capital's record. If a majority has another
// record, findFork stops Raft and all reads. If records differ twice in a row, but no majority has
// the same record, findFork stops only the reads. The parameter "moves" is the number of compared
// entries. unclear is true if a majority has answered, but it is not clear yet who is right.
func (n *Node) findFork(ctx context.Context, voters []string, moves uint64, answers map[string]reply) (unclear bool) {
	majority := len(voters)/2 + 1
	if against := n.contradictedBy(answers); len(against) >= majority {
		n.stopForked("its record is missing moves recorded by " + strings.Join(against, " and "))
		return false
	}
	record := n.fsm.Moves()
	var lengths []uint64 // how many of the compared entries each capital has
	var differ []string  // the capitals whose entries differ from this capital's
	if slices.Contains(voters, n.cfg.ID) {
		lengths = append(lengths, moves)
	}
	for id, a := range answers {
		lengths = append(lengths, a.Number)
		if [sha256.Size]byte(a.Hash) != record.First(int(a.Number)).Hash() {
			differ = append(differ, id)
		}
	}
	if len(lengths) < majority {
		return false
	}
	if len(differ) == 0 {
		if without := n.lostBy(ctx, record.First(int(moves)), answers, majority); without != nil {
			n.stopForked("its record has moves that were lost on " + strings.Join(without, " and "))
		} else {
			n.setDifference("")
		}
		return false
	}
	// The record of a majority is right. So look for a majority whose first entries are equal.
	// Begin with the greatest number of entries that a majority has, and then compare fewer.
	slices.Sort(lengths)
	slices.Reverse(lengths)
	for _, length := range slices.Compact(lengths[majority-1:]) {
		own := record.First(int(length)).Hash()
		have := map[[32]byte][]string{} // capitals by the hash of their first entries
		if slices.Contains(voters, n.cfg.ID) {
			have[own] = append(have[own], n.cfg.ID)
		}
		for id, a := range n.askVoters(ctx, voters, length) {
			if a.Number == length {
				hash := [sha256.Size]byte(a.Hash)
				have[hash] = append(have[hash], id)
			}
		}
		if len(have) == 1 && len(have[own]) > 0 && len(have[own]) < majority {
			return true // the others did not answer this time: compare again later
		}
		for hash, who := range have {
			if len(who) < majority {
				continue
			}
			if hash == own { // if they differ only after these entries, it is not clear which record is right
				if unclear = slices.ContainsFunc(who, func(id string) bool { return slices.Contains(differ, id) }); !unclear {
					n.setDifference("")
				}
				return unclear
			}
			slices.Sort(who)
			n.stopForked(fmt.Sprintf("its record differs from the one on %s: move %d of the record, or an earlier one, is not the same",
				strings.Join(who, " and "), length))
			return false
		}
	}
	slices.Sort(differ)
	n.setDifference(fmt.Sprintf("its record differs from the one on %s, and no quorum of nodes agrees on one record. "+
		"Start the nodes that are down. If that does not help, stop all nodes, choose the correct record, "+
		`and restore every node from the data directory with that record; see "parley restore --help"`, strings.Join(differ, " and ")))
	return true
}

// lostBy returns a majority with the leader whose records end before this one does, if they do not merely lag.
// Without this, the loss of the last moves would show only when other moves take their places.
func (n *Node) lostBy(ctx context.Context, moves record.Moves, answers map[string]reply, majority int) []string {
	var shorter []string
	for id, a := range answers {
		if a.Number < uint64(moves.Len()) {
			shorter = append(shorter, id)
		}
	}
	leader := n.Leader()
	if len(shorter) < majority || !slices.Contains(shorter, leader) {
		return nil
	}
	for i, e := range moves.Backward() {
		if uint64(i) < answers[leader].Number {
			break
		}
		if e.Move.Verb.HasNoCapital() {
			continue
		}
		// The leader gives this number only after it has applied all that is committed.
		a := n.askAll(ctx, []string{leader}, request{Kind: kindNumber, Capital: e.Move.Capital}, compareTimeout)[0]
		if a.Fate != answered || a.Number >= e.Move.Number {
			return nil
		}
		slices.Sort(shorter)
		return shorter
	}
	return nil
}

// skipped reports whether another capital's last move is missing in this capital's record, although
// this capital has applied its log up to that move's index.
func (n *Node) skipped(a reply) bool {
	if done, err := n.caughtUp(a.Index); err != nil || !done {
		return false
	}
	moves := n.fsm.Moves()
	return moves.Len() > 0 && moves.End().Index < a.Index
}

// contradictedBy returns the voters that have applied a move which this capital should have, but
// lacks. That is a move which it has skipped or, if it leads, any move that is not in its log,
// because the log of a leader must have every applied move.
func (n *Node) contradictedBy(answers map[string]reply) (by []string) {
	r, err := n.currentRaft()
	if err != nil {
		return nil
	}
	raftTerm := r.CurrentTerm()
	var skipped []string
	for id, a := range answers {
		var log raft.Log
		known := n.stores.Log.GetLog(a.Index, &log) == nil // false if the entry is only in the snapshot
		if n.skipped(a) {
			skipped = append(skipped, id)
		} else if a.RaftTerm == raftTerm && (a.Index > r.LastIndex() || known && log.Term != a.MoveTerm) {
			by = append(by, id)
		}
	}
	if r.State() != raft.Leader || r.CurrentTerm() != raftTerm {
		by = nil
	}
	by = append(by, skipped...)
	slices.Sort(by)
	return by
}

// setDifference stops or resumes reads. The parameter "reason" says how the records differ. It is
// "" if a majority has the same record as this capital.
func (n *Node) setDifference(reason string) {
	switch changed := n.fork.set(reason); {
	case changed && reason == "":
		n.log.Info("this node is serving reads again because its record matches a quorum's")
	case changed:
		n.log.Error("this node is not serving reads: " + reason)
	}
}

// stopForked stops Raft permanently, because a capital with a wrong record must neither lead nor
// vote. reason says what is wrong.
func (n *Node) stopForked(reason string) {
	if !n.fork.confirm(reason) {
		return
	}
	n.log.Error("this node's record differs from the quorum's, so it has stopped serving reads and taking part in Raft",
		zap.String("reason", reason))
	n.group.run(func() {
		if n.stopForGood(n.fork.err()) {
			close(n.fork.stopped)
		}
	})
}
