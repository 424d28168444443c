package stage

import (
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// configuration is the members of the cluster from one entry of a log on. It never changes, so frames can share it.
type configuration struct {
	index     uint64 // of that entry
	nodes     []int
	addresses [mostNodes]raft.ServerAddress // "" for a node that is not a member
	changed   int                           // the node that the entry adds or removes, or raftsteps.Nobody
}

// configurationAfter returns the configuration of a log once an entry is appended to it.
func configurationAfter(log []entry, l *raft.Log) *configuration {
	if l.Type != raft.LogConfiguration {
		return log[len(log)-1].members
	}
	k := &configuration{index: l.Index, changed: raftsteps.Nobody}
	for _, server := range raft.DecodeConfiguration(l.Data).Servers {
		k.addresses[placeOf(string(server.ID))] = server.Address
	}
	for c := range mostNodes {
		if k.has(c) {
			k.nodes = append(k.nodes, c)
		}
		if len(log) > 0 && log[len(log)-1].members.has(c) != k.has(c) {
			k.changed = c
		}
	}
	return k
}

func (k *configuration) has(c int) bool { return k.addresses[c] != "" }
func (k *configuration) size() int      { return len(k.nodes) }
func (k *configuration) majority() int  { return k.size()/2 + 1 }
func (k *configuration) isChange() bool { return k.changed != raftsteps.Nobody }

// count returns of how many members something is true.
func (k *configuration) count(is func(c int) bool) (n int) {
	for _, c := range k.nodes {
		if is(c) {
			n++
		}
	}
	return n
}

func (k *configuration) isMajority(is func(c int) bool) bool { return k.count(is) >= k.majority() }

// label names the entry in a log.
func (k *configuration) label(names raftsteps.Names) string {
	switch {
	case !k.isChange():
		return "config"
	case k.has(k.changed):
		return "+" + names[k.changed]
	}
	return "−" + names[k.changed]
}

// words names a change in a sentence.
func (k *configuration) words(names raftsteps.Names) string {
	if k.has(k.changed) {
		return names[k.changed] + "'s addition"
	}
	return names[k.changed] + "'s removal"
}

// members returns the last configuration in a node's log. The node uses it whether it is committed or not.
func (s state) members() *configuration { return s.log[len(s.log)-1].members }

func (s state) counts(c int) bool { return s.members().has(c) }

// hasChangedMembers reports whether any log has a change of members.
func (s *Stage) hasChangedMembers() bool {
	return slices.ContainsFunc(s.shown, func(n state) bool { return n.members().isChange() })
}
