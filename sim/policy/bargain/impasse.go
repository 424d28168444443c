package bargain

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

// The statements of a drafter. They enter the record's hash, so they must not change. See also
// IsImpasse.
const (
	noDeal    = "No deal exists. No text can pass, whatever it says on: "
	noFurther = "We see no further text that could pass."
)

// IsImpasse reports whether a move is a drafter's statement that it has no more texts. The move cites
// the terms of an [Impasse].
func IsImpasse(m *terms.Move) bool {
	return m.Verb == terms.VerbSay && m.Plan != "" && m.Version == 0 && (len(m.Citing) > 0 || m.Text == noFurther)
}

// impasse returns the capital's statement that no text can pass, or nil if some text still could.
// It says that no deal exists only if that follows from stated reasons, for all values of the terms.
func (c *Capital) impasse(k *known) *terms.Move {
	r := k.round
	m := &terms.Move{Verb: terms.VerbSay, Plan: r.Plan, Text: noFurther}
	if d, complete := c.anyDeal(k).run(); d != nil {
		return nil
	} else if !complete {
		return m
	}
	clash := c.clash(newKnown(k.view, r, true))
	if slices.ContainsFunc(clash, func(i int) bool { return k.space[i].sampled }) {
		return m
	}
	var names []string
	for _, i := range clash {
		m.Citing, names = append(m.Citing, k.space[i].term.ID), append(names, k.space[i].term.Name())
	}
	if text := noDeal + strings.Join(names, "; ") + "."; len(names) > 0 && len(text) <= terms.MaxText {
		m.Text = text
	}
	return m
}

// anyDeal returns the search for a deal that could pass. The capital's own limits count as those of
// any voter, and its walk-away if nothing passes without it.
func (c *Capital) anyDeal(k *known) *search {
	self := slices.Index(k.voters, c.id)
	if self < 0 {
		return k.search(nil, nil, nil)
	}
	var sums []sum
	if c.hasSheet() && k.needs(c.id) {
		own := k.points.positive()
		own.floor = float64(walkAway(c.party)) + own.base - k.points.base
		sums = []sum{own}
	}
	return k.search(sums, k.limits(self, c.party.Policy), nil)
}

// clash returns the axes that are the reason why no deal exists, or nil if one may exist: all on
// which no value is left, or else a set of them that has no needless one.
func (c *Capital) clash(k *known) []int {
	if d, complete := c.anyDeal(k).run(); d != nil || !complete {
		return nil
	}
	var all, empty []int
	whole := c.anyDeal(k)
	whole.deal = make(deal, len(k.space))
	for i := range k.space {
		if all = append(all, i); len(whole.allowed(i)) == 0 {
			empty = append(empty, i)
		}
	}
	if empty != nil {
		return empty
	}
	// impossible reports whether the red lines on some axes are enough to rule out every deal.
	impossible := func(axes []int) bool {
		s := c.anyDeal(k)
		s.sums, s.weigh = nil, nil
		s.bans = slices.DeleteFunc(s.bans, func(b ban) bool {
			return slices.ContainsFunc(b.on, func(m match) bool { return !slices.Contains(axes, m.axis) })
		})
		d, complete := s.run()
		return d == nil && complete
	}
	if !impossible(all) {
		return all // points are a reason, and they add up over all terms
	}
	for i := len(all) - 1; i >= 0; i-- {
		if fewer := slices.Delete(slices.Clone(all), i, i+1); impossible(fewer) {
			all = fewer
		}
	}
	return all
}
