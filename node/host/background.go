package host

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/node/wire"
)

const (
	taskTime      = 5 * time.Second       // time limit for one attempt to record a move
	retryPause    = 50 * time.Millisecond // pause before the next attempt
	checkInterval = time.Second           // longest time between two checks of the record, even if it does not change
	minInterval   = 20 * time.Millisecond // changes of the record cause at most one check in this time
)

// runBackground starts the tasks of a running capital:
//   - If it leads, it founds the conference and updates Raft's configuration. If Config.KeepsTime
//     is set, it also records that deadlines have passed.
//   - It warns before its certificate expires.
//   - It checks whether it was expelled, and whether its folder and its data file are still in their place.
//   - If its record differs from that of a majority, it reports this: see Failed.
//   - It records its latest signing key if a restore has brought back an earlier one.
//   - It frees the memory that its start has needed.
//   - It connects to new capitals.
//   - It looks for dropped moves in the records that it has set aside.
func (h *Host) runBackground(charter *terms.Charter, id *identity.Identity) {
	ctx := h.ctx
	every := func(interval time.Duration, task func()) {
		h.work.Go(func() {
			for Pause(ctx, interval) {
				task()
			}
		})
	}
	checkCertificate := func() {
		if text := identity.ExpiryNotice(h.config.Capital, id.Certificate().NotAfter, time.Now()); text != "" {
			h.log.Warn(text)
		}
	}
	checkCertificate()
	every(24*time.Hour, checkCertificate)
	every(3*time.Second, func() { h.node.CheckExpelled(ctx) })
	every(checkInterval, h.connectNewcomers)
	if h.options.EndWithFolder {
		every(homeInterval, func() { _ = h.checkHome() }) // Failed gets the error
	}
	if h.stores.Started != nil {
		h.work.Go(h.freeStartMemory)
	}
	if h.stores.Lost != nil {
		h.ownData()
		every(checkInterval, h.ownData)
		every(checkInterval, h.checkData)
	}
	h.work.Go(func() {
		select {
		case <-h.node.Forked():
			h.failed <- fmt.Errorf("%w: %s", node.ErrForked, h.node.Stats().Forked)
		case <-ctx.Done():
		}
	})
	if !h.options.Memory {
		h.work.Go(func() { h.onChange(h.compareAside) })
	}
	if h.config.KeepsTime {
		h.work.Go(func() { h.onChange(h.recordDeadline) })
	}
	h.work.Go(func() {
		for h.foundConference(charter) != nil || h.recordHistory() != nil {
			h.updatePeers(h.members())
			if !Pause(ctx, retryPause) {
				return
			}
		}
		h.markFounded()
		h.work.Go(h.renewKey)
		h.onChange(h.updateMembers)
	})
}

// freeStartMemory waits until Raft has read the log again, which it does once it has a leader.
// Reading a long record leaves as much garbage as the record takes.
func (h *Host) freeStartMemory() {
	const longRecord = 5000
	moves := h.node.Moves()
	ctx, cancel := context.WithTimeout(h.ctx, taskTime)
	defer cancel()
	for h.node.Progress().AppliedIndex < moves.End().Index && ctx.Err() == nil {
		Pause(ctx, retryPause)
	}
	h.stores.Started()
	if moves.Len() >= longRecord {
		debug.FreeOSMemory()
	}
}

// onChange calls a task whenever the record has changed, until the capital is closed. It also calls
// the task at least once a second, because a task also depends on who leads, and an election does
// not change the record. The task returns how long onChange may wait until it calls the task again.
func (h *Host) onChange(task func() time.Duration) {
	for h.ctx.Err() == nil {
		changed, began := h.node.Changed(), time.Now()
		wait := min(task(), checkInterval)
		select {
		case <-changed:
			Pause(h.ctx, min(wait, minInterval-time.Since(began)))
		case <-time.After(wait):
		case <-h.ctx.Done():
		}
	}
}

// foundConference makes the first move of the record, which founds the conference. If the record
// already has this move, foundConference does nothing. Otherwise only the leader can make the move:
// on other capitals, foundConference returns node.ErrNotLeader.
func (h *Host) foundConference(charter *terms.Charter) error {
	ctx, cancel := context.WithTimeout(h.ctx, taskTime)
	defer cancel()
	founded := false
	if _, err := h.node.Read(ctx, node.Local, func(s *terms.State) { founded = s.Charter() != nil }); err != nil || founded {
		return err
	}
	if !h.node.IsLeader() {
		return node.ErrNotLeader
	}
	receipt, err := h.node.Submit(ctx, terms.Move{Verb: terms.VerbCharter, Conference: charter.Conference, Time: charter.Start, Charter: charter})
	if err == nil && receipt.Outcome == node.Refused {
		h.log.Error("this node's initial configuration was refused", zap.String("reason", receipt.Result.Reason))
	}
	return err
}

// recordHistory records the id of the record's history, if this capital leads and the record does
// not have the id yet. A history begins when the conference is founded or restored.
func (h *Host) recordHistory() error {
	ctx, cancel := context.WithTimeout(h.ctx, taskTime)
	defer cancel()
	err := h.node.RecordHistory(ctx)
	if err != nil && !errors.Is(err, node.ErrHistoryBegins) && ctx.Err() == nil {
		h.log.Warn("no moves are accepted yet, because the leader could not record that the cluster was created or restored; "+
			"the leader will retry", zap.Error(err))
	}
	return err
}

// updateMembers updates the capitals' addresses from the record. If this capital leads, it also
// writes the members of the conference into Raft's configuration. onChange calls updateMembers
// again after the returned time, or sooner.
func (h *Host) updateMembers() time.Duration {
	members := h.members()
	if members == nil {
		return checkInterval
	}
	h.updatePeers(members)
	if !h.node.IsLeader() {
		return checkInterval
	}
	servers := node.Servers(members)
	h.config.addAddresses(servers)
	if err := h.node.SetServers(h.ctx, servers); err != nil && h.node.IsLeader() && h.ctx.Err() == nil {
		h.sparseLog.Warn("could not write the cluster's members to the Raft configuration; retrying: " + err.Error())
		return retryPause
	}
	return checkInterval
}

// members returns the members of the conference in this capital's record, or nil if the record is
// empty or has forked.
func (h *Host) members() (members []terms.Capital) {
	_, _ = h.node.Read(h.ctx, node.Local, func(s *terms.State) { members = s.Members() })
	return members
}

// updatePeers sets the addresses of all capitals. The parameter "members" has the members of the
// conference in the record. If a capital is also in the settings, updatePeers uses the address from
// the settings, because the one in the record may be older.
func (h *Host) updatePeers(members []terms.Capital) {
	var peers []wire.Peer
	for _, p := range h.config.Peers {
		peers = append(peers, wire.Peer{Capital: p.Capital, Address: p.Raft})
	}
	for _, c := range members {
		if _, known := h.config.RaftAddress(c.ID); !known && c.Address != "" {
			peers = append(peers, wire.Peer{Capital: c.ID, Address: c.Address})
		}
	}
	h.peers.Store(&peers)
}

// connectNewcomers connects to the capitals that were admitted after the settings were written.
// Each of them then sends the address of its interface, which is neither in the settings nor in the
// record.
func (h *Host) connectNewcomers() {
	for _, p := range (*h.peers.Load())[len(h.config.Peers):] {
		ctx, cancel := context.WithTimeout(h.ctx, node.DefaultConfig().AttemptTimeout)
		_ = h.wire.Connect(ctx, p.Capital) // perhaps the capital does not run yet
		cancel()
	}
}

// recordDeadline records the time, with a clock move, if this capital leads and a deadline has
// passed. Without this move, the deadline would have no effect until the next move of a capital.
// The end of a skip counts as a deadline, so that the record and its backups show the skipped time.
// onChange calls recordDeadline again after the returned time, or sooner.
func (h *Host) recordDeadline() time.Duration {
	h.deadlines.Lock()
	defer h.deadlines.Unlock()
	ctx, cancel := context.WithTimeout(h.ctx, taskTime)
	defer cancel()
	var due terms.Instant
	found, skippedTo := false, h.skippedTo()
	_, err := h.node.Read(ctx, node.Local, func(s *terms.State) {
		due, found = s.NextDeadline()
		skipIsNew := skippedTo != 0 && s.Charter() != nil && s.Now() < skippedTo
		if skipIsNew && (!found || skippedTo < due) {
			due, found = skippedTo, true
		}
	})
	if err != nil || !found || !h.node.IsLeader() {
		return checkInterval
	}
	now := h.node.Now() // the majority's time, if known, because this capital's own clock may be ahead
	if wait := due.Time().Sub(now); wait > 0 {
		return wait
	}
	if _, err = h.node.Submit(ctx, terms.Move{Verb: terms.VerbClock, Time: terms.Instant(now.Unix())}); err != nil {
		h.log.Debug("a deadline has passed and could not be recorded yet", zap.Error(err))
	}
	return retryPause
}

// Pause waits for the duration d. It returns false if ctx ends first.
func Pause(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}
