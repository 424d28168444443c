package connect

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"slices"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// loss is what a local cluster has lost.
type loss struct {
	missing       []string // capitals without a directory
	empty         []string // capitals that have a directory, but have lost their record
	holders       []string // the other capitals with a directory
	voters        []string // nil if they are not known
	awaitsRestore bool     // some nodes were restored, and wait until all voters are
}

// blocksStart reports whether the remaining nodes are known to be unable to elect a leader.
func (l *loss) blocksStart() bool {
	lacksVoter := len(except(l.voters, l.missing)) < len(l.voters)
	if len(l.holders) == 0 || l.awaitsRestore && lacksVoter {
		return true
	}
	return len(l.voters) > 0 && !host.HasQuorumWithout(l.voters, slices.Concat(l.missing, l.empty))
}

func except(ids, unwanted []string) []string {
	return console.Those(ids, func(id string) bool { return !slices.Contains(unwanted, id) })
}

// findLoss asks the running nodes and reads the disks of the others. It replays no record.
func (s *Session) findLoss(missing []string) *loss {
	l, network := &loss{missing: missing}, &host.Network{}
	if !s.isStopped() {
		ctx, cancel := context.WithTimeout(context.Background(), diagnosisTime)
		defer cancel()
		network = s.Network(ctx)
	}
	idle := s.idleConfigs()
	wasFounded := slices.ContainsFunc(s.Configs, (*host.Config).WasFounded)
	for _, config := range s.Configs {
		isEmpty, awaitsRestore := network.Hindrance(config.Capital) == host.LacksRecord, false
		if slices.Contains(idle, config) {
			isEmpty, awaitsRestore = inspectData(config)
			// Raft cannot start from a rescued snapshot. If no directory is missing, the start says so itself.
			isEmpty = isEmpty || len(missing) > 0 && config.Rescued()
		}
		l.awaitsRestore = l.awaitsRestore || awaitsRestore
		if isEmpty && wasFounded {
			l.empty = append(l.empty, config.Capital)
		} else {
			l.holders = append(l.holders, config.Capital)
		}
	}
	var runningIndex uint64
	for _, x := range network.Machines() {
		runningIndex = max(runningIndex, x.LastIndex)
	}
	logs := inspectLogs(idle)
	if slices.ContainsFunc(logs, func(log storedLog) bool { return log.end.Index > runningIndex }) {
		l.voters = latestVoters(logs)
	} else if len(network.Running) > 0 {
		l.voters = network.Voters
	}
	return l
}

func (s *Session) idleConfigs() []*host.Config {
	mayRun := func(x *host.Config) bool { return !s.isIdle(host.Peer{Capital: x.Capital, API: x.API.Address()}) }
	return slices.DeleteFunc(slices.Clone(s.Configs), mayRun)
}

// inspectData looks at the data directory of a stopped node. Data that cannot be read does not count as empty.
func inspectData(config *host.Config) (isEmpty, awaitsRestore bool) {
	if config.HasUnfinishedRestore() {
		return false, false
	}
	stores, err := disk.Inspect(config.DataFolder())
	if err != nil {
		return errors.Is(err, fs.ErrNotExist), false
	}
	isUsed, usedErr := stores.Used()
	restored, restoredErr := stores.RestoredHash()
	history, historyErr := stores.History()
	if errors.Join(usedErr, restoredErr, historyErr, stores.Close()) != nil {
		return false, false
	}
	return !isUsed, restored != "" && history == ""
}

// survivingRecord returns the longest record that a member's node has, whether it runs or not, or nil.
func (s *Session) survivingRecord() *record.Backup {
	isOfNoMember := func(x storedNode) bool { return x.record == nil || x.record.State.IsExpelled(x.capital) }
	stored := latestRecord(slices.DeleteFunc(readNodes(s.idleConfigs()), isOfNoMember), "")
	if s.isStopped() {
		return stored
	}
	ctx, cancel := context.WithTimeout(context.Background(), DefaultWait)
	defer cancel()
	ahead, _ := s.FurthestNode(ctx)
	if ahead.Sequence == 0 || ahead.State == host.Expelled || stored != nil && stored.Info.Sequence >= ahead.Sequence {
		return stored
	}
	content, err := s.FetchBackup(ctx, ahead.ID, node.Local)
	if err != nil {
		return stored
	}
	running, err := record.ReadBackup(bytes.NewReader(content))
	if err != nil {
		return stored
	}
	return running
}

// exitTime limits the wait for a node that is exiting because its directory was deleted.
const exitTime = 5 * time.Second

// AwaitStrays waits for the exit of nodes whose directories were deleted, and have got their signing keys back.
// It returns those that keep running, as a node from "parley node" does.
func (s *Session) AwaitStrays(conference *host.Conference) []string {
	if s.isStopped() {
		return nil
	}
	var strays []host.Peer
	for _, x := range s.membersWithAddresses() {
		_, err := os.Lstat(conference.SigningKeyPath(x.ID))
		address, _ := s.Config.RaftAddress(x.ID) // a node closes this port last
		address = cmp.Or(address, x.Address)
		if err == nil && s.configOf(x.ID) == nil && host.IsLoopback(address) {
			strays = append(strays, host.Peer{Capital: x.ID, API: address})
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), exitTime)
	defer cancel()
	for len(strays) > 0 && host.Pause(ctx, 50*time.Millisecond) {
		strays = slices.DeleteFunc(strays, s.isIdle)
	}
	return console.NamesOf(strays, func(p host.Peer) string { return p.Capital })
}

// MembersForRebuild returns the present members, or nil if no leader could send the record to a rebuilt node.
func (s *Session) MembersForRebuild(missing []string) []terms.Capital {
	if s.findLoss(missing).blocksStart() {
		return nil
	}
	survivor := s.survivingRecord()
	if survivor == nil {
		return nil
	}
	return survivor.State.Members()
}
