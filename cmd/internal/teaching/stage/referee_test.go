package stage

import (
	"slices"

	"github.com/hashicorp/raft"
)

// referee checks figure 3 entry by entry, on what the library and its stores hold. It shares no code with safety.go.
type referee struct {
	leaders   map[[2]int][]raft.Log // by node and term: the log when it was last seen leading
	votes     map[[2]int][]int      // by voter and term, in order
	firsthand map[[3]int]bool       // by node, index and term: the node got the entry in that term, and still has it
	committed map[[3]int]raft.Log   // by index, term and the term of the commit
	applied   map[int][]raft.Log    // by index: all different entries

	acknowledged   map[[3]int]bool // by node, index and term: it has ever had the entry
	known          [capitals]int   // the highest commit index that each node has had
	hasLostEntries [capitals]bool  // in its last crash
	hasLapsed      [capitals]bool  // the missing rule would have acted in one of its steps
}

func newReferee() *referee {
	return &referee{leaders: map[[2]int][]raft.Log{}, votes: map[[2]int][]int{}, firsthand: map[[3]int]bool{},
		committed: map[[3]int]raft.Log{}, applied: map[int][]raft.Log{}, acknowledged: map[[3]int]bool{}}
}

func (r *referee) isCommitted(index, term int) bool {
	for key := range r.committed {
		if key[0] == index && key[1] == term {
			return true
		}
	}
	return false
}

func (r *referee) commit(log []raft.Log, inTerm int) {
	for i, e := range log {
		r.committed[[3]int{i + 1, int(e.Term), inTerm}] = e
	}
}

func (r *referee) observe(before, now []truth) {
	for key := range r.firsthand {
		if now[key[0]].termAt(key[1]) != key[2] {
			delete(r.firsthand, key)
		}
	}
	for c, n := range now {
		if key := [2]int{c, n.term}; n.votedFor >= 0 && !slices.Contains(r.votes[key], n.votedFor) {
			r.votes[key] = append(r.votes[key], n.votedFor)
		}
		if n.role == "leader" {
			r.leaders[[2]int{c, n.term}] = n.log
			r.commit(n.log[:n.commit], n.term)
		}
		if n.role == "down" && before[c].role != "down" {
			r.hasLostEntries[c] = len(n.log) < len(before[c].log)
		}
		r.known[c] = max(r.known[c], n.commit)
		for i, e := range n.log {
			key := [3]int{c, i + 1, int(e.Term)}
			r.acknowledged[key] = true
			if int(e.Term) == n.term {
				r.firsthand[key] = true
			}
			if i < n.applied && !slices.ContainsFunc(r.applied[i+1], func(l raft.Log) bool { return same(l, e) }) {
				r.applied[i+1] = append(r.applied[i+1], e)
			}
		}
	}
	for key := range r.firsthand {
		if copies := those(func(c int) bool { return r.firsthand[[3]int{c, key[1], key[2]}] }); 2*len(copies) > len(now) {
			r.commit(now[key[0]].log[:key[1]], key[2])
		}
	}
}

// check returns the first property of figure 3 that does not hold after a click, or "".
func (r *referee) check(before, now []truth) string {
	r.observe(before, now)
	for a := range r.leaders {
		for b := range r.leaders {
			if a[1] == b[1] && a[0] != b[0] {
				return "Election Safety"
			}
		}
	}
	for c, n := range now {
		if n.role == "leader" && before[c].term == n.term && !startsWith(n.log, before[c].log) {
			return "Leader Append-Only"
		}
	}
	for _, a := range now {
		for _, b := range now {
			for index := 1; index <= len(a.log); index++ {
				if a.termAt(index) == b.termAt(index) && !startsWith(a.log, b.log[:index]) {
					return "Log Matching"
				}
			}
		}
	}
	for key, e := range r.committed {
		for leader, log := range r.leaders {
			if index := key[0]; leader[1] > key[2] && (len(log) < index || !same(log[index-1], e)) {
				return "Leader Completeness"
			}
		}
	}
	for _, entries := range r.applied {
		if len(entries) > 1 {
			return "State Machine Safety"
		}
	}
	return ""
}
