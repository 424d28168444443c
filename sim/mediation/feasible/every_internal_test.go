package feasible

import (
	"cmp"
	"fmt"
	"slices"
)

// ByTreeAndByWalk describes what the search over parties finds, and what the walk through every
// text finds: the fewest changes for each question, and the ways of each part.
func (p *Prospect) ByTreeAndByWalk() (tree, walk []string) {
	sp := p.spaces[0]
	for _, vote := range []*Vote{sp.vote, sp.vote.ofAll()} {
		for _, leaveOut := range []bool{false, true} {
			s := sp.newSearch(vote, sp.starts[0], 1, leaveOut, &effort{left: searchSteps})
			s.run(s.root())
			tree = append(tree, fmt.Sprint("changes ", s.bound))
			s = sp.newSearch(vote, sp.starts[0], 1, leaveOut, &effort{})
			s.tryEveryText()
			walk = append(walk, fmt.Sprint("changes ", s.bound))
		}
	}
	describe := func(ways []*escape, all bool) string {
		var drops [][]int
		for _, e := range ways {
			drops = append(drops, e.drop)
		}
		slices.SortFunc(drops, slices.Compare)
		return fmt.Sprint("ways ", drops, all)
	}
	d := &digger{search: sp.newSearch(nil, sp.starts[0], 0, false, &effort{}), vote: sp.vote}
	d.order = func(a, b *escape) int { return cmp.Or(len(a.drop)-len(b.drop), slices.Compare(a.drop, b.drop)) }
	for _, part := range sp.parts() {
		_, all := d.digTree(part)
		tree = append(tree, describe(part.ways, all))
		walk = append(walk, describe(d.waysOfEveryText()))
	}
	return tree, walk
}

// WithLittleEffort returns the fewest changes that a search with some steps finds, and whether it says
// that it was cut: first alone, and then with the walk that follows it.
func (p *Prospect) WithLittleEffort(steps int) (changes [2]int64, cut [2]bool) {
	sp := p.spaces[0]
	for i := range changes {
		s := sp.newSearch(sp.vote, sp.starts[0], 1, false, &effort{left: steps})
		if root := s.root(); i == 1 {
			s.run(root)
		} else if root != nil {
			s.try(root)
		}
		changes[i], cut[i] = s.bound, s.cut
	}
	return changes, cut
}
