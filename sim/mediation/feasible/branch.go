package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// branch divides a node whose text loses the vote.
func (s *search) branch(n *node, answers, hopes []terms.Position) {
	party, rank, wayward := nobody, 0, nobody
	for _, b := range s.ballotsOf(n, false) {
		for _, p := range b.parties {
			switch may := n.may[p]; {
			case s.vote.serves(answers[p], hopes[p]):
			case may&(may-1) == 0:
				wayward = p
			case party == nobody || s.rank(n, p) < rank:
				party, rank = p, s.rank(n, p)
			}
		}
	}
	switch {
	case party != nobody:
		first, may := n.copy(), n.may[party]
		s.commit(first, party, may&-may)
		s.try(first)
		s.commit(n, party, may&(may-1))
		s.try(n)
	case wayward != nobody:
		s.vary(n, wayward)
	default: // the vote is lost with those to whom a term is reserved
		for _, v := range s.reserved {
			if absent := s.vars[v].absent(); n.text[v] != absent && s.allows(n, v, absent) {
				s.split(n, v, absent)
				return
			}
		}
	}
}

// rank says on which party to branch first: one that can still accept, with the fewest broken limits.
func (s *search) rank(n *node, party int) (rank int) {
	for _, k := range s.of[party] {
		if s.price[k] > 0 && s.breaks(n.text, k) {
			rank++
		}
	}
	if n.may[party]&accepts == 0 {
		rank += len(s.clauses)
	}
	return rank
}

// vary is for the rare vote that needs a party to break a limit: its objection makes a quorum, or
// its silence counts as consent. It tries the values of the party's terms one by one.
func (s *search) vary(n *node, party int) {
	var needs, others []int
	for _, k := range s.of[party] {
		if s.clauses[k].Kind == Need {
			needs = append(needs, k)
		} else {
			others = append(others, k)
		}
	}
	for _, k := range slices.Concat(needs, others) {
		for _, v := range s.clauses[k].vars {
			for o := range s.costs[v] {
				if o != n.text[v] && s.allows(n, v, o) {
					s.split(n, v, n.text[v])
					return
				}
			}
		}
	}
	if needs = slices.DeleteFunc(needs, func(k int) bool { return n.roles[k] != ignored || s.price[k] == 0 }); n.may[party] == refuses && len(needs) > 0 {
		for _, k := range needs { // without its needs, it can refuse for its points
			n.roles[k] = watched
		}
		s.try(n)
	}
}

// split tries a variable with an option, and without it.
func (s *search) split(n *node, v, option int) {
	if with := n.copy(); s.fix(with, v, option) {
		s.try(with)
	}
	if n.banned = append(n.banned, [2]int{v, option}); n.text[v] != option || s.solve(n, v, nobody) {
		s.try(n)
	}
}

// fix gives a variable an option for good, and reports whether the group of the variable allows it.
func (s *search) fix(n *node, v, option int) bool {
	for o := range s.costs[v] {
		if o != option {
			n.banned = append(n.banned, [2]int{v, o})
		}
	}
	return n.text[v] == option || s.solve(n, v, nobody)
}
