package host

import (
	"fmt"
	"slices"
	"strings"
)

// Stall says why no leader can be elected while nodes wait because they may have forgotten a write.
// Each list has ids. The waiting nodes need the logs of those in the other lists.
type Stall struct {
	Waiting []string
	Lost    []string // they run, but have lost their record
	Down    []string
	Ahead   []string // non-voters that have more of the log than any voter

	BrokenLinks bool // a waiting node does not reach a node that it needs, so healing may be enough
}

// Stall returns nil if there is a quorum, or if no voter waits in vain.
func (n *Network) Stall() *Stall {
	s := &Stall{Waiting: those(n.Voters, func(id string) bool { return n.Hindrance(id) == MayHaveForgotten })}
	if len(s.Waiting) == 0 || n.HasQuorum() {
		return nil
	}
	var needed []string
	for _, id := range s.Waiting {
		for _, other := range n.machines[id].waitsFor {
			needed = append(needed, other)
			s.BrokenLinks = s.BrokenLinks || n.runs(other) && !n.timely(id, other)
		}
	}
	slices.Sort(needed)
	for _, id := range slices.Compact(needed) {
		switch {
		case !n.runs(id):
			s.Down = append(s.Down, id)
		case n.lacksRecord(id):
			s.Lost = append(s.Lost, id)
		case !slices.Contains(n.Voters, id):
			s.Ahead = append(s.Ahead, id)
		}
	}
	return s
}

// waitsInVain reports whether a node that needs another's log cannot get it now. A non-voter can report its log,
// but never send it, because it cannot lead.
func (n *Network) waitsInVain(id, other string) bool {
	return !n.timely(id, other) || n.lacksRecord(other) || !slices.Contains(n.Voters, other)
}

// String gives the cause, without advice.
func (s *Stall) String() string {
	cause := fmt.Sprintf("no leader can be elected: %s may have forgotten a write", strings.Join(s.Waiting, " and "))
	add := func(sentence string, ids []string) {
		if len(ids) > 0 {
			cause += ". " + fmt.Sprintf(sentence, strings.Join(ids, " and "))
		}
	}
	add("The check for that needs the record of %s, which is lost", s.Lost)
	add("The check for that needs a response from %s", s.Down)
	add("No voter has as much of the log as %s, which cannot lead", s.Ahead)
	if s.BrokenLinks {
		cause += ". The check for that needs links that are broken or too slow"
	}
	return cause
}
