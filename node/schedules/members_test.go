package schedules

import (
	"context"
	"reflect"
	"slices"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// setMember decides whether updateMembers adds a capital to Raft's configuration or removes it.
func (w *world) setMember(c *capital, member bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isRemoved = !member
}

// recordsMembers reports whether the schedule changes the members through moves.
func (w *world) recordsMembers() bool {
	return w.count("admit")+w.count("expel")+w.count("seat")+w.count("unseat") > 0
}

// checkVoters checks that crashes, snapshots and lost disks have left each node with the voters that its record gives.
func (w *world) checkVoters() {
	for _, c := range w.capitals {
		n, _ := c.current()
		if n == nil || !w.recordsMembers() {
			continue
		}
		var got []terms.Procedure
		var moves uint64
		if _, err := n.Read(n.Context(), node.Local, func(s *terms.State) { got, moves = s.Voting(), s.Sequence() }); err != nil {
			continue // checkProgress reports a member that does not work
		}
		var want []terms.Procedure
		for _, e := range n.Record()[:moves] {
			seated := slices.IndexFunc(e.Result.Events, func(x terms.Event) bool { return x.Kind == terms.EventSeated })
			if isCarried := e.Move.Seating != nil && !e.Result.Refused; isCarried != (seated >= 0) {
				w.ledger.fail("voters: at %s, the seating %v has the result %+v", c.id, e.Move.Seating, e.Result)
			} else if isCarried {
				want = *e.Result.Events[seated].Facts.Voting
			}
		}
		if !reflect.DeepEqual(got, want) {
			w.ledger.fail("voters: %s has %v, but its record gives %v", c.id, got, want)
		}
	}
}

// membersAt returns the capitals that are members according to a node's record.
func (w *world) membersAt(n *node.Node) (members []*capital) {
	_, _ = n.Read(n.Context(), node.Local, func(s *terms.State) {
		for _, c := range w.capitals {
			if slices.ContainsFunc(s.Members(), func(m terms.Capital) bool { return m.ID == c.id }) {
				members = append(members, c)
			}
		}
	})
	return members
}

// updateMembers writes the record's members into Raft's configuration whenever the node leads, as package host does.
func (w *world) updateMembers(n *node.Node) {
	for {
		select {
		case <-n.Context().Done():
			return
		case <-time.After(100*ms + timerOffset):
		}
		if !n.IsLeader() {
			continue
		}
		var servers []node.RaftServer
		for _, c := range w.membersAt(n) {
			c.mu.Lock()
			if !c.isRemoved {
				servers = append(servers, node.RaftServer{ID: c.id, Address: c.id, Votes: true})
			}
			c.mu.Unlock()
		}
		if servers != nil {
			_ = n.SetServers(n.Context(), servers) // after an error, the next round tries again
		}
	}
}

// moveAbout makes another member admit or expel the subject: the leader, if it can. One supporter is enough
// under the rule of charterOf. Faults may keep the move from being recorded.
func (w *world) moveAbout(subject *capital, move terms.Move) {
	for _, c := range append([]*capital{w.leader}, w.capitals...) {
		n, _ := c.current()
		if c == subject || n == nil || !slices.Contains(w.membersAt(n), c) {
			continue
		}
		w.motions.Go(func() {
			// Wait for the outcome: otherwise the node would send the move again during checkProgress.
			ctx, cancel := context.WithTimeout(context.Background(), recoveryTimeout)
			defer cancel()
			_, _ = n.Submit(ctx, move)
		})
		return
	}
}

// awaitMembers waits until Raft's members are those of the record, and returns them. If that does not happen,
// it reports a failure and returns nil.
func (w *world) awaitMembers() (members []*capital) {
	if !w.recordsMembers() {
		return w.founders()
	}
	w.motions.Wait()
	agree := func() bool {
		n, d := w.find("leader").current()
		if n == nil || !n.IsLeader() {
			return false
		}
		if p := n.Progress(); p.AppliedIndex < p.LastIndex {
			return false
		}
		members = w.membersAt(n)
		servers := d.servers()
		return len(servers) == len(members) && !slices.ContainsFunc(members, func(c *capital) bool { return !servers[c.id] })
	}
	switch {
	case w.await(agree):
		return members
	case w.hasStaleConfiguration():
		w.ledger.fail(staleConfiguration)
	default:
		w.ledger.fail("members: %v after all faults were healed, no leader has the members of the record%s",
			recoveryTimeout, w.describe())
	}
	return nil
}

// keepsMajority reports whether a majority of the voters still has its data if c loses its disk now.
// That must hold in the configuration of each disk, since any of them may prevail.
func (w *world) keepsMajority(c *capital) bool {
	for _, holder := range w.capitals {
		_, d := holder.current()
		servers := d.servers()
		if _, isListed := servers[c.id]; !isListed {
			continue
		}
		kept, lost := 0, 1 // c counts even as a non-voter, because it may have asked for its vote
		for _, other := range w.capitals {
			switch {
			case other == c || !servers[other.id]:
			case other.wasWiped:
				lost++
			default:
				kept++
			}
		}
		if kept <= lost {
			return false
		}
	}
	return true
}

// staleConfiguration is the failure that package node cannot prevent: see the faults of hashicorp/raft in DESIGN.md.
const staleConfiguration = "stale configuration: each possible leader needs a node that does not know it as a voter"

// hasStaleConfiguration reports whether nobody can be elected, only because nodes refuse a candidate that is no
// voter in their own configuration.
func (w *world) hasStaleConfiguration() (found bool) {
	able := map[string]node.Stats{}
	for _, c := range w.capitals {
		if n, _ := c.current(); n != nil && !n.Stats().Lost && n.Stats().WaitsFor == nil {
			able[c.id] = n.Stats()
		}
	}
	for id, candidate := range able {
		if !slices.Contains(candidate.Voters, id) {
			continue
		}
		granted, refused := 0, 0
		for _, other := range candidate.Voters {
			switch voter, answers := able[other]; {
			case !answers || hasNewerLog(voter, candidate):
			case slices.Contains(voter.Voters, id):
				granted++
			default:
				refused++
			}
		}
		quorum := len(candidate.Voters)/2 + 1
		if granted >= quorum {
			return false
		}
		found = found || granted+refused >= quorum
	}
	return found
}

func hasNewerLog(a, b node.Stats) bool {
	if knowsTerms := a.LastTerm != 0 && b.LastTerm != 0; knowsTerms && a.LastTerm != b.LastTerm {
		return a.LastTerm > b.LastTerm
	}
	return a.LastIndex > b.LastIndex
}
