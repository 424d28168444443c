package why

import "slices"

// findAnswers looks for capitals that could reach the goal together, by giving other answers. It
// leaves out the capitals that are not needed. It returns nothing if one of the flips so far
// changes only answers.
func (x *changeSearch) findAnswers(flips []*trial) []*trial {
	var all []*Change
	for _, t := range x.singles {
		if c := t.changes[0]; c.Kind == KindPosition && t.view != nil {
			if n := len(all); n > 0 && all[n-1].target == c.target { // of the changes with the same target, only the last one is kept: it is the greatest
				all = all[:n-1]
			}
			all = append(all, c)
		}
	}
	t := &trial{changes: all}
	if len(all) < 2 || slices.ContainsFunc(flips, func(t *trial) bool { return t.hasOnly(KindPosition) }) {
		return nil
	}
	if x.play(t); !t.succeeds() {
		return nil
	}
	return []*trial{x.withoutNeedless(t)}
}

// withoutNeedless leaves out the changes that a trial does not need to reach the goal. A change can be needed
// only to make up for another one, so the search is repeated until all that remain are needed.
func (x *changeSearch) withoutNeedless(all *trial) *trial {
	needed := 0 // how many changes in a row could not be left out
	for i := len(all.changes) - 1; needed < len(all.changes) && len(all.changes) > 1; i-- {
		if i < 0 {
			i = len(all.changes) - 1
		}
		fewer := &trial{changes: slices.Delete(slices.Clone(all.changes), i, i+1)}
		x.play(fewer)
		needed++
		if fewer.succeeds() {
			all, needed = fewer, 0
		}
	}
	return all
}
