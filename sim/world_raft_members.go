package sim

import (
	"slices"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// On a real cluster, package host has two background tasks that keep Raft's configuration equal to the members in the
// record. This file makes the same calls at the same intervals, but only if a scenario changes its members: they send
// messages, so they would change the traces of other files.

const (
	membersInterval  = time.Second           // the longest time between two updates of the configuration
	membersPause     = 20 * time.Millisecond // the shortest
	expelledInterval = 3 * time.Second       // between two checks whether the node's own capital is expelled
)

// keepMembers starts the background tasks of a node. They end when it crashes.
func (m nodeMachine) keepMembers(links *nodeLinks) {
	go func() {
		for m.rest(membersPause) {
			changed := m.node.Changed()
			m.updateMembers(links)
			select {
			case <-changed:
			case <-time.After(membersInterval):
			case <-m.node.Context().Done():
			}
		}
	}()
	go func() {
		for m.rest(expelledInterval) {
			m.node.CheckExpelled(m.node.Context())
		}
	}()
}

// rest waits for some time, or as long as the node is paused, and then for its turn. It returns false after a crash.
func (m nodeMachine) rest(d time.Duration) bool {
	for {
		select {
		case <-m.node.Context().Done():
			return false
		case <-time.After(d + time.Duration(m.index+1)*1009): // so that the timers of two nodes do not end together
		}
		if m.turns.Move(m.index); !m.own.IsPaused() {
			return true
		}
	}
}

// updateMembers lets the node reach the members in its record. A leader also writes them into Raft's configuration.
func (m nodeMachine) updateMembers(links *nodeLinks) {
	var want []node.RaftServer
	_, _ = m.node.Read(m.node.Context(), node.Local, func(s *terms.State) { want = node.Servers(s.Members()) }) // it fails only after a crash
	for i, s := range want {
		if s.ID != links.id {
			links.addPeer(s.ID)
		}
		if !m.own.StillReplicatesTo(s.ID) { // without an address, it is not added yet
			want[i].Address = s.ID
		}
	}
	if len(want) > 0 && m.node.IsLeader() {
		_ = m.node.SetServers(m.node.Context(), want) // after an error, the next round tries again
	}
}

// addPeer has only one caller for each node.
func (l *nodeLinks) addPeer(id string) {
	if peers := l.Peers(); !slices.Contains(peers, id) {
		l.peers.Store(new(append(slices.Clip(peers), id)))
	}
}
