package positions

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
)

// This file fills in what a sheet that returns into its scenario cannot have changed.

// oldRow returns the row of the scenario's sheet in which a row lies, or -1.
func oldRow(old *Article, row Row) int {
	return slices.IndexFunc(old.Rows, func(o Row) bool {
		return o.Value == row.Value && (o.Value != "" || o.From <= row.From && row.From <= o.To)
	})
}

// keepCells fills in the rows that the sheet lacks, and what its layout cannot show.
func (b *binder) keepCells() {
	drafts := terse.Each(b.Drafts, func(d *Draft) *Draft { return b.old.Draft(d.ID) })
	for a, old := range b.was {
		b.cutAtTrades(a, old)
		for i, row := range a.Rows {
			j := oldRow(old, row)
			if j < 0 {
				continue
			}
			isAsSent := row.Wording == "" || slices.ContainsFunc(old.Rows, func(o Row) bool { return o.Wording == row.Wording })
			if !b.HasWording || a.isRange() && b.isOfOneParty() && isAsSent { // a copy lacks the wordings of other numbers
				a.Rows[i].Wording = old.Rows[j].Wording
			}
			for k, d := range b.Drafts {
				if d.has(a) || drafts[k] == nil || b.inWords || !b.isKept(a, row) {
					continue
				}
				if c, set := drafts[k].Choices[old]; set && c.Row == j && (!a.isRange() || row.From <= c.Number && c.Number <= row.To) {
					d.Choices[a] = Choice{i, c.Number}
				}
			}
		}
	}
	hasLimits := slices.ContainsFunc(b.Unread, func(u Unread) bool { return !u.isAside }) || slices.ContainsFunc(b.Parties, (*Party).statesALimit)
	hasTrades := slices.ContainsFunc(b.Parties, func(p *Party) bool { return p.count(func(c Cell) bool { return c.trades != nil }) > 0 })
	for _, p := range b.Parties {
		if old := b.old.Party(p.ID); old != nil {
			k := &keeper{binder: b, p: p, old: old, liftsNeeds: hasLimits, liftsTrades: hasTrades || b.hasTrades && len(b.Parties) > 1}
			k.keepParty()
		}
	}
}

// statesALimit reports whether a party has a limit other than a plain no, which any sheet can show.
func (p *Party) statesALimit() bool {
	for a, cells := range p.Cells {
		if needOf(cells) != 0 || !a.isMarked && slices.ContainsFunc(cells, Cell.IsLimit) {
			return true
		}
	}
	return false
}

// cutAtTrades lets a stretch of a range begin wherever a trade of the scenario begins or ends, so
// that a trade which stays keeps all its numbers. A sheet in words can hide more, so it gets all stretches.
func (b *binder) cutAtTrades(a, old *Article) {
	if !a.isRange() || !old.isRange() {
		return
	}
	if hasOldNumbers := a.Step == old.Step || b.inWords; !hasOldNumbers || (a.Min-old.Min)%a.Step != 0 {
		return
	}
	for j := 1; j < len(old.Rows); j++ {
		changes := func(p *Party) bool { return !reflect.DeepEqual(p.Cells[old][j-1].trades, p.Cells[old][j].trades) }
		if b.inWords || slices.ContainsFunc(b.old.Parties, changes) {
			b.cut(a, old.Rows[j].From)
		}
	}
}

func (b *binder) isKept(a *Article, row Row) bool {
	return slices.ContainsFunc(b.kept[a], func(k Row) bool { return k.Value == row.Value && k.From == row.From })
}

// keeper keeps the cells of one party.
type keeper struct {
	*binder
	p, old *Party

	// A sheet without any trade may be one that cannot show them, and so may one in words without any limit.
	// Only in the others does an empty cell lift one.
	liftsNeeds, liftsTrades bool

	isOwn                        bool // the sheet is the party's own, which does not show which limits are unsure
	doubted, keptNeed, keptTrade bool
}

func (k *keeper) keepParty() {
	k.isOwn = len(k.Parties) == 1 && !k.inWords && k.p.count(func(c Cell) bool { return c.Refuses == Unsure || c.Needs == Unsure }) == 0
	for a, old := range k.was {
		cells := k.p.Cells[a]
		hasNeed := needOf(cells) != 0 || a.isRange() && slices.ContainsFunc(cells, Cell.IsLimit)
		standing := k.standing(a, old)
		edges := slices.Concat(edgesOf(cells), edgesOf(k.old.Cells[old])) // a limit that has not moved is written as it was
		for i, row := range a.Rows {
			j := oldRow(old, row)
			switch {
			case j < 0:
			case k.inWords:
				cells[i] = k.overlay(a, cells[i], standing, j, hasNeed)
			case k.isKept(a, row):
				cells[i] = k.old.Cells[old][j]
			default:
				k.keepUnshown(&cells[i], k.old.Cells[old][j])
			}
		}
		setEdges(cells, edges)
	}
	if k.doubted {
		k.Notes = append(k.Notes, fmt.Sprintf("The unsure limits of %s stay unsure, because a sheet for one party does not show which they are.", k.p.Name))
	}
	if k.keptNeed {
		k.Notes = append(k.Notes, fmt.Sprintf("The needs of %s stay, because the sheet has no red line at all. Lift them in the workbench, or in an exported sheet.", k.p.Name))
	}
	if k.keptTrade {
		k.Notes = append(k.Notes, fmt.Sprintf("The trades of %s stay, because the sheet has no trade at all. To lift one, empty its cell in an exported sheet.", k.p.Name))
	}
}

// standing returns the party's old cells of an article, without the limits that came with words which it no longer has.
func (k *keeper) standing(a, old *Article) []Cell {
	cells := slices.Clone(k.old.Cells[old])
	if !k.HasPositions(k.p) {
		return cells
	}
	was, now, hasMoved := k.move(a, old)
	wasBorrowed := k.old.Refers[old] != nil && k.p.Refers[a] == nil
	isOutdated := false // its limit on a number was its position, or rules the new one out
	if hasMoved && old.isRange() {
		isOutdated = old.endsAt(cells, was.Number) || now != nil && a.isRange() && old.refuses(cells, now.Number)
	}
	for i := range cells {
		c := &cells[i]
		if hasMoved && !old.isRange() || isOutdated || wasBorrowed {
			c.Needs = 0
		}
		if isOutdated || wasBorrowed {
			c.Refuses = 0
		}
		c.Accepts = c.Accepts && !wasBorrowed
	}
	return cells
}

// move returns the party's former position on an article and its new one, which can be nil, if they differ.
func (k *keeper) move(a, old *Article) (was Choice, now *Choice, hasMoved bool) {
	for _, d := range k.Drafts {
		before := k.binder.old.Draft(d.ID)
		if d.By != k.p || before == nil || !before.has(old) || d.Value(a) == before.Value(old) {
			continue
		}
		if d.has(a) {
			now = new(d.Choices[a])
		}
		return before.Choices[old], now, true
	}
	return was, nil, false
}

// refuses reports whether a party's cells of a range rule out a number.
func (a *Article) refuses(cells []Cell, n terms.Number) bool {
	c := cells[max(0, a.rowOf(min(n, a.Rows[len(a.Rows)-1].To)))]
	return c.Refuses != 0 || needOf(cells) != 0 && c.Needs == 0
}

// endsAt reports whether a number is the last that they allow.
func (a *Article) endsAt(cells []Cell, n terms.Number) bool {
	return a.refuses(cells, n-a.Step) || a.refuses(cells, n+a.Step)
}

// keepUnshown keeps what the cell of a value may hide.
func (k *keeper) keepUnshown(c *Cell, was Cell) {
	if k.isOwn && c.Refuses == Firm && was.Refuses == Unsure {
		c.Refuses, k.doubted = Unsure, true
	}
	if k.isOwn && c.Needs == Firm && was.Needs == Unsure {
		c.Needs, k.doubted = Unsure, true
	}
	switch {
	case c.Refuses == Firm:
		c.trades = was.trades
	case !k.liftsTrades && was.trades != nil && c.Accepts == was.Accepts:
		c.trades, k.keptTrade = was.trades, true
	}
}

// overlay returns the old cell j of an article, with what a sheet in words says about it. That has no points,
// and of limits only marks, bounds, a need for one value, and columns of red lines and fallbacks.
func (k *keeper) overlay(a *Article, c Cell, old []Cell, j int, hasNeed bool) Cell {
	now := old[j]
	needs := len(slices.DeleteFunc(slices.Clone(old), func(c Cell) bool { return c.Needs == 0 }))
	hasRedLines, hasFallbacks := k.parts[part{k.p, "red line"}], k.parts[part{k.p, "fallback"}]
	switch {
	case a.isMarked && k.was[a].Rows[j].Value == "true":
		now.Refuses, now.Needs, now.Accepts = c.Refuses, c.Needs, c.Accepts
	case c.IsLimit():
		now.Refuses, now.Needs, now.Accepts = c.Refuses, c.Needs, false
	case a.isRange() && (hasNeed || k.liftsNeeds):
		now.Refuses, now.Needs = 0, 0
	case hasNeed, k.liftsNeeds && (needs == 1 || hasFallbacks):
		now.Needs = 0
	case !k.liftsNeeds && (now.Needs != 0 || a.isRange() && now.Refuses != 0 && !hasRedLines):
		k.keptNeed = true
	}
	if hasRedLines && !a.isMarked {
		now.Refuses = c.Refuses
	}
	if (hasFallbacks || c.Accepts) && !a.isMarked {
		now.Accepts = c.Accepts
	}
	if c.trades != nil || k.liftsTrades {
		now.trades = c.trades
	}
	return now
}
