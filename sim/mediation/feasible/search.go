package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// never is the cost of an option that a text must not have, and of a limit that must not give way.
const never int64 = 1 << 60

// searchSteps is the work for one question: about a twentieth of a second.
const searchSteps = 1_000_000

// search finds the cheapest text that wins a vote.
type search struct {
	*problem
	vote  *Vote          // nil: a text must only keep the clauses that a node watches
	start []int          // the draft
	costs [][]int64      // by variable and option
	price []int64        // by clause: what it costs to drop it; 0: it does not count
	least []terms.Number // by clause: the points that a walk-away asks for

	group group

	*effort
	best  *node
	bound int64 // only a text that costs less is wanted
}

// effort limits the work of one or several searches.
type effort struct {
	left int  // steps
	cut  bool // something was not tried
}

// spend takes steps, and reports whether they were left.
func (e *effort) spend(steps int) bool {
	e.left -= steps
	e.cut = e.cut || e.left < 0
	return e.left >= 0
}

// node has what a branch of the search has decided, and the cheapest text that keeps to it.
type node struct {
	text   []int
	cost   int64
	roles  []role    // by clause
	may    []stances // by party: the stances that the vote counts on
	banned [][2]int  // options, each with its variable first
}

// role says what a clause means for a node.
type role uint8

const (
	ignored role = iota // its party can be outvoted
	offered             // a walk-away that is either kept or dropped, once a text breaks it
	watched             // a text must keep it, or pay its price
	tying               // the same, and a text has broken it: its variables are in one group
	dropped             // a walk-away whose price was paid
)

func (n *node) copy() *node {
	return &node{slices.Clone(n.text), n.cost, slices.Clone(n.roles), slices.Clone(n.may), slices.Clip(n.banned)}
}

// newSearch returns a search in which no limit gives way, and each change to a draft has a cost. A
// text can leave out what the draft does not set or, if leaveOut is true, any term.
func (m *problem) newSearch(vote *Vote, start []int, change int64, leaveOut bool, e *effort) *search {
	s := &search{problem: m, vote: vote, start: start, price: slices.Repeat([]int64{never}, len(m.clauses)), effort: e, bound: never}
	s.costs, s.least = make([][]int64, len(m.vars)), make([]terms.Number, len(m.clauses))
	for v := range m.vars {
		if s.costs[v] = slices.Repeat([]int64{change}, len(m.vars[v].options)); !leaveOut {
			s.costs[v][m.vars[v].absent()] = never
		}
		s.costs[v][start[v]] = 0
	}
	for k := range m.clauses {
		s.least[k] = m.clauses[k].From
	}
	e.cut = e.cut || m.partial
	return s
}

// root returns the node with the cheapest text. With a vote, it watches the links, and the limits of
// the parties without which the vote is lost. It is nil if the vote is lost in any case.
func (s *search) root() *node {
	n := &node{text: slices.Clone(s.start), roles: make([]role, len(s.clauses)), may: slices.Repeat([]stances{accepts}, len(s.of))}
	for v, costs := range s.costs {
		if least := slices.Min(costs); least < costs[n.text[v]] {
			n.text[v] = slices.Index(costs, least)
		}
		n.cost += costs[n.text[v]]
	}
	if s.vote == nil {
		return n
	}
	for k := range s.clauses {
		switch c := &s.clauses[k]; {
		case s.price[k] == 0:
		case c.party == nobody:
			n.roles[k] = watched
		case s.vote.scripted[c.party]:
		case c.Kind == Need:
			n.may[c.party] |= holdsBack
		default:
			n.may[c.party] |= refuses
		}
	}
	ballots, hopes := s.ballotsOf(n, false), s.hopes(n)
	if !s.vote.wins(ballots, hopes) {
		return nil
	}
	for party, may := range n.may {
		hope := hopes[party]
		for _, stance := range []stances{holdsBack, refuses} {
			if hopes[party] = s.vote.position(party, stance); may&stance != 0 && !s.vote.wins(ballots, hopes) {
				may &^= stance
			}
		}
		hopes[party] = hope
		s.commit(n, party, may)
	}
	return n
}

// commit counts on a party to take one of some stances, and watches the limits that it must keep.
func (s *search) commit(n *node, party int, may stances) {
	n.may[party] = may
	for _, k := range s.of[party] {
		switch kind := s.clauses[k].Kind; {
		case n.roles[k] != ignored || s.price[k] == 0 || s.vote.scripted[party] || may&refuses != 0 || may != accepts && kind != RedLine:
		case kind == WalkAway && s.price[k] < never:
			n.roles[k] = offered
		default:
			n.roles[k] = watched
		}
	}
}

func (s *search) breaks(text []int, k int) bool {
	c := &s.clauses[k]
	if c.Kind == WalkAway {
		return c.score(text) < s.least[k]
	}
	return c.broken(text)
}

// stance returns what a party makes of the text of a node, without the limits that were paid for.
func (s *search) stance(n *node, party int) stances {
	stance := accepts
	for _, k := range s.of[party] {
		if n.roles[k] > offered || s.price[k] == 0 || !s.breaks(n.text, k) {
			continue
		}
		switch kind := s.clauses[k].Kind; {
		case kind == Need:
			stance = holdsBack
		case kind == RedLine || stance == accepts: // a walk-away is the last clause of its party
			return refuses
		}
	}
	return stance
}

func (s *search) hopes(n *node) []terms.Position {
	all := make([]terms.Position, len(n.may))
	for party, may := range n.may {
		all[party] = s.vote.hope(party, may)
	}
	return all
}

func (s *search) answers(n *node) []terms.Position {
	all := make([]terms.Position, len(n.may))
	for party := range all {
		all[party] = s.vote.position(party, s.stance(n, party))
	}
	return all
}

func (s *search) allows(n *node, v, option int) bool {
	return s.costs[v][option] < never && !slices.Contains(n.banned, [2]int{v, option})
}

// ballotsOf returns the ballots on the text of a node, or those with only the reserved terms that
// every text of the node sets.
func (s *search) ballotsOf(n *node, onText bool) []ballot {
	var reserved []string
	for _, v := range s.reserved {
		if x := &s.vars[v]; n.text[v] != x.absent() && (onText || !s.allows(n, v, x.absent())) {
			reserved = append(reserved, x.ID)
		}
	}
	return s.vote.ballots(reserved)
}

// run returns the cheapest text that costs less than the bound, else the best so far.
// It searches below the nodes in their order, and the last is the root. No limit may have a price
// other than 0 and never.
func (s *search) run(nodes ...*node) *node {
	wasCut := s.cut
	s.cut = false
	for _, n := range nodes {
		if n != nil {
			s.try(n)
		}
	}
	if s.cut && s.tryEveryText() {
		s.cut = false
	}
	s.cut = s.cut || wasCut
	return s.best
}

// try searches below a node, which it changes.
func (s *search) try(n *node) {
	if n.cost >= s.bound || !s.spend(len(s.clauses)/8+len(s.of)) {
		return
	}
	var hopes []terms.Position
	if s.vote != nil {
		if hopes = s.hopes(n); !s.vote.wins(s.ballotsOf(n, false), hopes) {
			return
		}
	}
	if !s.settle(n) {
		return
	}
	for k, role := range n.roles {
		if role == offered && s.breaks(n.text, k) {
			kept := n.copy()
			kept.roles[k], n.roles[k], n.cost = watched, dropped, n.cost+s.price[k]
			if s.best == nil { // some answer first, in case the search is cut
				kept, n = n, kept
			}
			s.try(kept)
			s.try(n)
			return
		}
	}
	if s.vote != nil {
		if answers := s.answers(n); !s.vote.wins(s.ballotsOf(n, true), answers) {
			s.branch(n, answers, hopes)
			return
		}
	}
	s.best, s.bound = n, n.cost
}

// settle changes the text of a node until it keeps, or pays for, all that the node watches. It
// reports whether such a text costs less than the bound.
func (s *search) settle(n *node) bool {
	for again := true; again; {
		again = false
		for k := range n.roles {
			if n.roles[k] == watched && s.breaks(n.text, k) {
				if again = true; len(s.clauses[k].vars) == 0 || !s.solve(n, s.clauses[k].vars[0], k) {
					return false
				}
			}
		}
	}
	return n.cost < s.bound
}
