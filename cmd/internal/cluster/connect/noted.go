package connect

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/storage"
)

// A node cannot see that an older copy has overwritten its whole data directory. But on one machine, the notes of
// the other nodes show it: every quorum has each committed entry, unless one of its nodes has forgotten a write.

// notedLog says how far a node's log goes, and how much of it the node knows to be committed.
// A running node reports only the indexes, so its Raft terms are 0.
type notedLog struct {
	storedLog
	id, history string
	committed   record.LogPosition
}

// lacks reports whether a node's log ends before a committed entry.
func (x *notedLog) lacks(entry record.LogPosition) bool {
	if x.end.RaftTerm == 0 || entry.RaftTerm == 0 {
		return x.end.Index < entry.Index
	}
	return entry.IsAfter(x.end)
}

// gap is a committed entry that a quorum lacks.
type gap struct {
	index   uint64
	witness string   // the node that has noted the entry
	lacking []string // the voters of that quorum
	others  []string // the other voters, which may have the entry
}

// findGap returns an entry that would be lost if the nodes that run or start elected a leader, or nil.
func findGap(logs []notedLog, voters, runOrStart []string) *gap {
	for _, witness := range logs {
		var lacking, mayHave []string
		for _, id := range voters {
			i := slices.IndexFunc(logs, func(x notedLog) bool { return x.id == id && x.history == witness.history })
			if i < 0 || !logs[i].lacks(witness.committed) {
				mayHave = append(mayHave, id)
			} else if slices.Contains(runOrStart, id) {
				lacking = append(lacking, id)
			}
		}
		if 2*len(lacking) > len(voters) {
			return &gap{witness.committed.Index, witness.id, lacking, mayHave}
		}
	}
	return nil
}

// HoldBackForgetful keeps the nodes that are about to start from forming a quorum that lacks an entry which another
// node has noted as committed. It gives them the sign of a forgotten write, so that they wait for the other voters,
// and tells the user. If no voter can have the entry, it returns an error, and changes nothing.
func (s *Session) HoldBackForgetful(ctx context.Context, e *console.Env, configs []*host.Config) error {
	idle := s.idleConfigs()
	var starting []*host.Config
	var runOrStart []string
	for _, config := range idle {
		if slices.ContainsFunc(configs, func(x *host.Config) bool { return x.Capital == config.Capital }) {
			starting, runOrStart = append(starting, config), append(runOrStart, config.Capital)
		}
	}
	if len(starting) == 0 {
		return nil
	}
	network := &host.Network{}
	if !s.isStopped() {
		ctx, cancel := context.WithTimeout(ctx, diagnosisTime)
		defer cancel()
		network = s.Network(ctx)
	}
	if network.Leader != "" {
		return nil
	}
	var logs []notedLog
	var stored []storedLog
	for _, config := range idle {
		if log, err := inspectNotes(config); err == nil && log.history != "" && log.end.Index > 0 {
			logs, stored = append(logs, log), append(stored, log.storedLog)
		}
	}
	voters := latestVoters(stored)
	for _, x := range network.Machines() {
		if !x.Answered() || x.LastIndex == 0 {
			continue
		}
		if !slices.ContainsFunc(stored, func(log storedLog) bool { return log.end.Index > x.LastIndex }) {
			voters = network.Voters
		}
		logs = append(logs, notedLog{end: record.LogPosition{Index: x.LastIndex}, id: x.ID, history: x.History,
			committed: record.LogPosition{Index: x.AppliedIndex}})
		runOrStart = append(runOrStart, x.ID)
	}
	g := findGap(logs, voters, runOrStart)
	if g == nil {
		return nil
	}
	cause := fmt.Sprintf("%s has noted log entry %d as committed, but it is missing on %s", g.witness, g.index, console.And(g.lacking))
	if len(g.others) == 0 {
		return fmt.Errorf("nothing was started: %s, so the voters have forgotten a write.\n"+
			"To continue with the longest record, run %s, then %s, and then %s",
			cause, s.folderCommand("down"), s.restoreCommand(nil), s.folderCommand("up"))
	}
	lacksEntry := func(config *host.Config) bool { return slices.Contains(g.lacking, config.Capital) }
	if !slices.ContainsFunc(starting, lacksEntry) { // a running node cannot be given the sign
		e.PrintErr("parley: %s. To keep that entry, run %s and then %s", cause, s.folderCommand("down"), s.folderCommand("up"))
		return nil
	}
	for _, config := range starting {
		if !lacksEntry(config) {
			continue
		}
		if err := setForgotten(config, cause); err != nil {
			return fmt.Errorf("nothing was started: %s, and %s cannot be made to wait for it: %w", cause, config.Capital, err)
		}
	}
	cure := ""
	if down := except(voters, runOrStart); len(down) > 0 {
		cure = fmt.Sprintf(" To start %s too, run %s", console.And(down), s.folderCommand("up"))
	}
	e.PrintErr("parley: %s. One of them has forgotten a write, so they elect no leader without the other voters.%s", cause, cure)
	return nil
}

func setForgotten(config *host.Config, sign string) error {
	stores, err := disk.Open(config.DataFolder(), nil)
	if err != nil {
		return err
	}
	return errors.Join(stores.SetForgotten(sign), stores.Close())
}

func inspectNotes(config *host.Config) (log notedLog, err error) {
	stores, err := disk.Inspect(config.DataFolder())
	if err != nil {
		return log, err
	}
	log.id = config.Capital
	var configurationErr, endErr, historyErr error
	log.configuration, log.configuredAt, configurationErr = lastConfiguration(stores)
	log.end, endErr = lastPosition(stores)
	log.history, historyErr = stores.History()
	log.committed, err = lastCommitted(stores)
	log.end = later(log.end, log.committed) // a snapshot can be ahead of the log
	return log, errors.Join(configurationErr, endErr, historyErr, err, stores.Close())
}

// lastCommitted returns the position of the last entry that the stores have, and show to be committed.
func lastCommitted(stores storage.Stores) (at record.LogPosition, err error) {
	snapshot, snapshotErr := stores.LatestSnapshot()
	if snapshot != nil {
		at = record.LogPosition{RaftTerm: snapshot.Term, Index: snapshot.Index}
	}
	index, err := stores.LastApplied()
	var entry raft.Log
	if stores.Log.GetLog(index, &entry) == nil {
		at = later(at, record.LogPosition{RaftTerm: entry.Term, Index: index})
	}
	return at, errors.Join(snapshotErr, err)
}
