package connect

import (
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/hashicorp/raft"
	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// readsRecord reports whether a command only prints what is in the record, once.
func readsRecord(c *cli.Context) bool {
	isReader := slices.Contains([]string{"record", "plan", "plans", "terms"}, c.Command.Name)
	return isReader && !c.IsSet("keep") && !c.Bool("follow")
}

// storedRecord returns the latest readable record in the directory of a stopped node or cluster.
func storedRecord(folder string) (*record.Backup, error) {
	stored, err := host.Restore(nil, folder, host.RestoreOptions{DryRun: true, Replace: true})
	if stored.Record == nil {
		return nil, err
	}
	return stored.Record, nil
}

// nodeRecord returns the record of a stopped node, or nil if it cannot be read.
func nodeRecord(config *host.Config) *record.Backup {
	stored, err := checkedRecord(config)
	if err != nil {
		stored, _ = storedRecord(config.Folder()) // readFromDisk names the nodes without a record
	}
	return stored
}

// checkedRecord reads a stopped node's record as its own start would: without the signatures that it has checked before.
func checkedRecord(config *host.Config) (*record.Backup, error) {
	own, err := identity.Load(config.IdentityFolder())
	if err != nil {
		return nil, err
	}
	stores, err := disk.InspectWithout(config.DataFolder(), record.ForeignSnapshot)
	if err != nil {
		return nil, err
	}
	stored, err := record.Reopen(stores, config.Capital, own.Signing.Ed25519())
	return stored, errors.Join(err, stores.Close())
}

// storedNode is what the disk of a stopped node has.
type storedNode struct {
	storedLog
	capital string
	record  *record.Backup // nil if it cannot be read
}

// readNodes reads the disks of stopped nodes. It replays each record once.
func readNodes(configs []*host.Config) (all []storedNode) {
	for _, config := range configs {
		all = append(all, storedNode{inspectLog(config), config.Capital, nodeRecord(config)})
	}
	return all
}

// reach returns the position of a node's last entry. Its record can come from elsewhere than its log.
func (x *storedNode) reach() record.LogPosition {
	return later(x.end, record.LogPosition{RaftTerm: x.record.Info.RaftTerm, Index: x.record.Info.Index})
}

func later(a, b record.LogPosition) record.LogPosition {
	if b.IsAfter(a) {
		return b
	}
	return a
}

// latestRecord returns the record of the node with the latest log, or nil. If at is not "", only that node counts.
func latestRecord(nodes []storedNode, at string) (latest *record.Backup) {
	var reach record.LogPosition
	for _, x := range nodes {
		isCandidate := x.record != nil && (at == "" || x.capital == at)
		if isCandidate && (latest == nil || x.reach().IsAfter(reach)) {
			latest, reach = x.record, x.reach()
		}
	}
	return latest
}

// readFromDisk makes the session read a stopped cluster's directory. It returns a notice for the user.
func (s *Session) readFromDisk() (notice string, err error) {
	folder := s.Given
	if s.At != "" {
		i := slices.IndexFunc(s.Configs, func(x *host.Config) bool { return x.Capital == s.At })
		if slices.Contains(s.unusableCapitals(), s.At) {
			return "", fmt.Errorf("--at: the cluster is stopped, and %s's settings cannot be read. Try again without --at", s.At)
		}
		if i < 0 {
			return "", fmt.Errorf("--at: the cluster is stopped, and %s is missing %s's data directory. "+
				"Try again without --at", folder, s.At)
		}
		folder = s.Configs[i].Folder()
	}
	nodes := readNodes(s.Configs)
	stored := latestRecord(nodes, s.At)
	if stored == nil {
		stored, err = storedRecord(folder) // its error covers all nodes
	}
	if err != nil {
		return "", fmt.Errorf("the cluster is stopped, and its record cannot be read from disk: %w", err)
	}
	s.Reader, s.fromDisk = storedReader(stored, s.Config.Capital), stored
	notice = "the cluster is stopped; reading from disk."
	confirmed, unread := lengthOnQuorum(stored, nodes)
	if confirmed < len(stored.Entries()) {
		notice += fmt.Sprintf("\nMove %d and later moves may not be committed: they were not found on a quorum of nodes.",
			confirmed+1)
	}
	if len(unread) > 0 {
		notice += "\nNo record could be read for " + console.And(unread) + ", so later moves may be missing."
	}
	return notice, nil
}

// lengthOnQuorum returns how many entries of a record a quorum has stored, and the voters whose records could not
// be read. Raft does not store its commit index.
func lengthOnQuorum(stored *record.Backup, nodes []storedNode) (length int, unread []string) {
	var logs []storedLog
	for _, x := range nodes {
		logs = append(logs, x.storedLog)
	}
	var lengths []int
	network := host.Network{Voters: latestVoters(logs)}
	for _, id := range network.Voters {
		common := 0
		if own := latestRecord(nodes, id); own != nil {
			common = commonLength(stored.Entries(), own.Entries())
		} else {
			unread = append(unread, id)
		}
		lengths = append(lengths, common)
	}
	if len(lengths) == 0 {
		return 0, nil
	}
	slices.Sort(lengths)
	return lengths[len(lengths)-network.Quorum()], unread
}

func commonLength(a, b []terms.Entry) (n int) {
	for ; n < min(len(a), len(b)); n++ {
		isIdentical := reflect.DeepEqual(&a[n].Move, &b[n].Move) // faster than SameMove, which hashes
		if !isIdentical && !record.SameMove(a[n], b[n]) {
			break
		}
	}
	return n
}

// StoredHistories returns the history ids that can be read from the disks of stopped nodes.
func StoredHistories(configs []*host.Config) (ids []string) {
	for _, config := range configs {
		if pid, err := config.PID(); pid != 0 || err != nil {
			continue
		}
		stores, err := disk.Inspect(config.DataFolder())
		if err != nil {
			continue
		}
		id, err := stores.History()
		if errors.Join(err, stores.Close()) == nil && id != "" {
			ids = append(ids, id)
		}
	}
	return ids
}

// storedVoters returns the voters of the latest Raft configuration on the disks of stopped nodes, or nil.
// The record cannot tell, because "parley restore --without" takes votes away from members.
func storedVoters(configs []*host.Config) []string { return latestVoters(inspectLogs(configs)) }

// storedMembers is like storedVoters, for the ids and Raft addresses of all nodes.
func storedMembers(configs []*host.Config) (members []terms.Capital) {
	for _, server := range latestServers(inspectLogs(configs)) {
		members = append(members, terms.Capital{ID: string(server.ID), Address: string(server.Address)})
	}
	return members
}

func inspectLogs(configs []*host.Config) (logs []storedLog) {
	for _, config := range configs {
		logs = append(logs, inspectLog(config))
	}
	return logs
}

// storedLog is what a node's Raft log shows without a replay. It is zero if the log cannot be read.
type storedLog struct {
	end           record.LogPosition
	configuration raft.Configuration // the last one
	configuredAt  record.LogPosition
	history       string // "" if it is not known
}

func inspectLog(config *host.Config) (log storedLog) {
	stores, err := disk.Inspect(config.DataFolder())
	if err != nil {
		return storedLog{}
	}
	log.configuration, log.configuredAt, err = lastConfiguration(stores)
	if err == nil {
		log.end, err = lastPosition(stores)
	}
	log.history, _ = stores.History() // a damaged id does not make the log unreadable
	if errors.Join(err, stores.Close()) != nil {
		return storedLog{}
	}
	log.end = later(log.end, log.configuredAt) // a snapshot can be ahead of the log
	return log
}

// mayHaveMove reports whether a stopped node's log has a move with one of some verbs after an index, or cannot rule that out.
func mayHaveMove(config *host.Config, after uint64, verbs ...terms.Verb) bool {
	stores, err := disk.Inspect(config.DataFolder())
	if err != nil {
		return true
	}
	defer func() { _ = stores.Close() }() // they were only read
	last, err := stores.Log.LastIndex()
	snapshot, unread := stores.LatestSnapshot()
	if err != nil || unread != nil || snapshot != nil && snapshot.Index > max(last, after) {
		return true
	}
	for index := last; index > after; index-- {
		var entry raft.Log
		if stores.Log.GetLog(index, &entry) != nil {
			return true
		}
		if entry.Type != raft.LogCommand {
			continue
		}
		s, err := terms.DecodeSubmission(entry.Data)
		if err != nil || slices.ContainsFunc(s.Moves, func(m terms.Move) bool { return slices.Contains(verbs, m.Verb) }) {
			return true
		}
	}
	return false
}

func lastPosition(stores storage.Stores) (record.LogPosition, error) {
	var entry raft.Log
	index, err := stores.Log.LastIndex()
	if err == nil && index > 0 {
		err = stores.Log.GetLog(index, &entry)
	}
	return record.LogPosition{RaftTerm: entry.Term, Index: index}, err
}

func latestServers(logs []storedLog) []raft.Server {
	var latest storedLog
	for _, log := range logs {
		if log.configuredAt.IsAfter(latest.configuredAt) {
			latest = log
		}
	}
	return latest.configuration.Servers
}

func latestVoters(logs []storedLog) (voters []string) {
	for _, server := range latestServers(logs) {
		if server.Suffrage == raft.Voter {
			voters = append(voters, string(server.ID))
		}
	}
	return voters
}

func lastConfiguration(stores storage.Stores) (found raft.Configuration, at record.LogPosition, err error) {
	snapshot, err := stores.LatestSnapshot()
	if err != nil {
		return found, at, err
	}
	if snapshot != nil {
		found, at = snapshot.Configuration, record.LogPosition{RaftTerm: snapshot.Term, Index: snapshot.Index}
	}
	index, err := stores.Log.LastIndex()
	for ; err == nil && index > at.Index; index-- {
		var entry raft.Log
		if err = stores.Log.GetLog(index, &entry); err == nil && entry.Type == raft.LogConfiguration {
			return raft.DecodeConfiguration(entry.Data), record.LogPosition{RaftTerm: entry.Term, Index: index}, nil
		}
	}
	return found, at, err
}
