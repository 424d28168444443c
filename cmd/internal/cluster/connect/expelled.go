package connect

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
)

// This file finds the expulsions that the running nodes have missed, for parley status, restart and up.

// MembersStatus is like [host.Client.Status], but also marks the nodes that do not know of their expulsion.
// It has an expelled node's plans only if --at names that node. The notes stand before the plans.
func (s *Session) MembersStatus(ctx context.Context) (st *host.ConferenceStatus, notes string) {
	st = s.Status(ctx, s.Reader, s.Consistency)
	missed, notes := s.missedExpulsions(st)
	markExpelled(st, missed)
	if member, found := s.memberToRead(st); found && s.At == "" && (isExpelled(st, st.ReadAt) || isExpelled(st, st.Network.Leader)) {
		consistency := node.Local
		if st.Network.Leader != "" { // an expelled leader serves the members' reads, but not its own
			consistency = s.Consistency
		}
		s.Reader = s.Interfaces(member)
		st = s.Status(ctx, s.Reader, consistency)
		markExpelled(st, missed)
	}
	for _, x := range st.Capitals {
		if why := missed[x.ID]; why != "" && !x.Answered() { // its state stays "down"
			notes += why + "\n"
		}
	}
	if !isExpelled(st, st.ReadAt) {
		return st, notes
	}
	if s.At != "" {
		return st, notes + fmt.Sprintf("This is the record of the expelled node %s, not the cluster's. It may lack later moves.\n", st.ReadAt)
	}
	notes += "No plans are shown, because no member's record could be read from a running node.\n"
	if s.expelledRunningAlone(ctx) != nil {
		notes += "To read the members' record from disk, run " + s.Command("plans", "--local") + ".\n"
	}
	own := s.Command("status", append([]string{"--local"}, advice.Flag("at", st.ReadAt)...)...)
	st.ReadAt, st.Consistency, st.Plans, st.Pledges = "", "", nil, nil
	return st, notes + "To read the expelled node's old record, run " + own + ".\n"
}

// DownMembers returns the members whose nodes are down. If no node runs, only the disks show who was expelled.
func (s *Session) DownMembers(st *host.ConferenceStatus) []string {
	missed, _ := s.missedExpulsions(st)
	return console.Those(st.Network.Down, func(id string) bool { return missed[id] == "" })
}

// Removed returns the expelled capitals whose nodes Raft no longer needs. It also works if no node runs.
func (s *Session) Removed(ctx context.Context) []string {
	st := s.Status(ctx, nil, node.Local)
	missed, _ := s.missedExpulsions(st)
	removed := console.Those(st.Network.Expelled, func(id string) bool { return !slices.Contains(st.Network.Voters, id) })
	return slices.AppendSeq(removed, maps.Keys(missed))
}

func isExpelled(st *host.ConferenceStatus, id string) bool {
	return slices.ContainsFunc(st.Capitals, func(x host.Machine) bool { return x.ID == id && x.State == host.Expelled })
}

// memberToRead returns the member with the longest record among those that have answered.
func (s *Session) memberToRead(st *host.ConferenceStatus) (member host.Peer, found bool) {
	var longest uint64
	for _, x := range st.Capitals {
		i := slices.IndexFunc(s.Peers, func(p host.Peer) bool { return p.Capital == x.ID })
		if i >= 0 && x.State != host.Expelled && x.Sequence > longest {
			member, longest = s.Peers[i], x.Sequence
		}
	}
	return member, longest > 0
}

// missedExpulsions returns a sentence for each capital whose expulsion the status lacks, by its id.
// The doubts have a line for each stored expulsion that may not be committed.
func (s *Session) missedExpulsions(st *host.ConferenceStatus) (missed map[string]string, doubts string) {
	if st.Consistency == "linearizable" || st.Network.Leader != "" { // the status is up to date
		return nil, ""
	}
	missed = map[string]string{}
	// A stale node can reject a capital that was admitted again, so a rejection does not count against a majority.
	if i := slices.IndexFunc(st.Capitals, func(x host.Machine) bool { return x.Refuses }); i >= 0 && s.actsForOne() && !st.HasMajority() {
		missed[s.Config.Capital] = fmt.Sprintf("%s has been expelled, according to node %s.", s.Config.Capital, st.Capitals[i].ID)
	}
	witness, expelled := s.storedExpulsions(st)
	for _, x := range st.Capitals {
		switch {
		case !slices.Contains(expelled, x.ID):
		case witness.hasRemoved(x.ID):
			missed[x.ID] = fmt.Sprintf("%s has been expelled, according to the record of the stopped node %s.", x.ID, witness.Capital)
		case missed[x.ID] == "" && x.State != host.Expelled:
			doubts += fmt.Sprintf("%s may have been expelled: the stopped node %s has stored that move, "+
				"but its log does not show whether the move was committed.\n", x.ID, witness.Capital)
		}
	}
	return missed, doubts
}

// stoppedNode is a node on this machine that does not run.
type stoppedNode struct {
	*host.Config
	storedLog
}

// storedExpulsions returns the stopped node with the latest log, if that is ahead of the running nodes, and whom it shows
// as expelled. A replay can take minutes, so it replays only that node's record, and only if the logs leave a doubt.
func (s *Session) storedExpulsions(st *host.ConferenceStatus) (witness stoppedNode, expelled []string) {
	var applied uint64
	for _, x := range st.Capitals {
		applied = max(applied, x.AppliedIndex)
	}
	ids := console.NamesOf(st.Capitals, func(x host.Machine) string { return x.ID })
	ahead := s.stoppedAhead(applied)
	for _, witness = range ahead {
		removed := console.Those(ids, func(id string) bool { return witness.hasRemoved(id) && !isExpelled(st, id) })
		if applied == 0 && witness.provesExpelled(removed, ahead) { // no node has answered, so only the list of members is at stake
			return witness, removed
		}
		if applied > 0 && len(removed) == 0 && !mayHaveMove(witness.Config, applied, terms.VerbExpel) {
			break
		}
		stored := nodeRecord(witness.Config)
		if stored == nil {
			continue
		}
		if st.History != "" && stored.Info.History != st.History || stored.Info.Sequence <= Furthest(st.Capitals).Sequence {
			break
		}
		return witness, console.Those(ids, stored.State.IsExpelled)
	}
	return witness, nil
}

// provesExpelled reports whether the logs show that the capitals which x's last Raft configuration lacks are expelled.
// It also lacks a candidate that was never admitted, and a member whose admission is more recent.
func (x *stoppedNode) provesExpelled(removed []string, others []stoppedNode) bool {
	if len(removed) == 0 {
		return true
	}
	charter, err := x.LoadCharter()
	if err != nil {
		return false
	}
	wasMember := func(id string) bool {
		hasReceivedLog := func(own stoppedNode) bool { return own.Capital == id && own.history == x.history }
		return charter.Capital(id) != nil || slices.ContainsFunc(others, hasReceivedLog)
	}
	return len(console.Those(removed, wasMember)) == len(removed) && !mayHaveMove(x.Config, x.configuredAt.Index, terms.VerbAdmit, terms.VerbExpel)
}

// hasRemoved reports whether the last Raft configuration in a log lacks a node. A log can end with moves that were
// never committed, but a leader removes a node only after it has applied the expulsion.
func (log *storedLog) hasRemoved(id string) bool {
	servers := log.configuration.Servers
	return len(servers) > 0 && !slices.ContainsFunc(servers, func(x raft.Server) bool { return string(x.ID) == id })
}

// stoppedAhead returns the stopped nodes on this machine whose logs go beyond an index, the latest log first.
func (s *Session) stoppedAhead(index uint64) (ahead []stoppedNode) {
	if s.Given == "" || s.wholeFolder() == "" {
		return nil
	}
	configs, _, _ := host.ReadableConfigs(s.wholeFolder()) // after an error, there is nothing to read
	for _, config := range configs {
		if pid, err := config.PID(); pid != 0 || err != nil {
			continue
		}
		if log := inspectLog(config); log.end.Index > index {
			ahead = append(ahead, stoppedNode{config, log})
		}
	}
	slices.SortStableFunc(ahead, func(a, b stoppedNode) int {
		return cmp.Or(cmp.Compare(b.end.RaftTerm, a.end.RaftTerm), cmp.Compare(b.end.Index, a.end.Index))
	})
	return ahead
}

// markExpelled corrects a status that comes from nodes that have missed some expulsions.
func markExpelled(st *host.ConferenceStatus, missed map[string]string) {
	for i := range st.Capitals {
		x := &st.Capitals[i]
		if missed[x.ID] == "" || !x.Answered() || x.State == host.Expelled || x.State == host.Forked {
			continue
		}
		x.State, x.Why = host.Expelled, missed[x.ID]+" Its own node has not heard of that."
		st.VotersKnown = false // the list of voters is from before the expulsion
		if st.Leader == x.ID {
			st.Leader = ""
		}
	}
}
