package why

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// This file reduces an extension by all capitals that have not answered to a group that is enough.

// asksGroupToExtend reports whether a change has several capitals agree to extend an agreement.
func (c *Change) asksGroupToExtend() bool {
	isOtherEdit := func(e fileEdit) bool {
		return e.added == nil || e.added.Move.Verb != terms.VerbExtend || e.added.Move.Step != ""
	}
	return c.Kind == KindPosition && len(c.Capitals) > 1 && !slices.ContainsFunc(c.edits, isOtherEdit)
}

// withFewerExtenders returns a trial that reaches the goal, and whose extensions need each capital that they name.
func (x *changeSearch) withFewerExtenders(t *trial) *trial {
	for i, all := range t.changes {
		if !all.asksGroupToExtend() {
			continue
		}
		for _, id := range x.unboundFirst(all) {
			group := without(t.changes[i].Capitals, id)
			if len(group) == 0 {
				break
			}
			fewer := &trial{changes: slices.Clone(t.changes)}
			fewer.changes[i] = x.extensionBy(group, all)
			if x.play(fewer); fewer.succeeds() {
				t = fewer
			}
		}
	}
	return t
}

// unboundFirst returns the capitals of an extension in the order in which to leave them out. A capital that never
// joined the agreement is the least likely to extend it.
func (f *changeFinder) unboundFirst(extension *Change) []string {
	agreement := planOf(f.base, extension.edits[0].added.Move.Plan).Agreement
	order := slices.Clone(extension.Capitals)
	slices.Reverse(order)
	return union(without(order, agreement.Bound...), order...)
}

// extensionBy returns an extension in which only some of its capitals agree.
func (f *changeFinder) extensionBy(group []string, all *Change) *Change {
	edits := slices.DeleteFunc(slices.Clone(all.edits), func(e fileEdit) bool { return !slices.Contains(group, e.capital) })
	remark := " (enough to pass the rule; this is one such group)"
	if len(group) == 1 {
		remark = " (enough to pass the rule; this is one such capital)"
	}
	c := newChange(KindPosition, phrase{after: all.phrase.after + remark}, f.words.List(group), edits...)
	c.Capitals = group
	return c
}
