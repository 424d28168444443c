package contrast

import (
	"reflect"
	"slices"

	"github.com/parley-sim/parley/sim/explain/account"
)

// This file finds the rows of the moves that package account gives as the cause of the other outcome.

// Deciding returns the moves that "run" would give as the cause: see [account.DecidingBetween].
// Only a contrast from [OfCauses] has them. The moves of one row can have different times.
func Deciding(c *Contrast) []Row { return c.deciding }

// decidingPairs returns the pairs of the deciding moves. It returns nil unless it finds every move.
func (x *comparison) decidingPairs() (pairs []*pair) {
	for _, h := range account.DecidingBetween(x.runs[Changed].Report, x.runs[Base].Report, x.plan) {
		p := x.pairOf(&h)
		if p == nil {
			return nil
		}
		pairs = append(pairs, p)
	}
	return pairs
}

// pickDeciding gives the deciding moves a row. Such a move can seem idle, because a later move would have taken its place.
func (x *comparison) pickDeciding(pairs []*pair) {
	for _, p := range pairs {
		p.isIdle = false
		if x.isRelevant(p) {
			x.pick(p)
		}
	}
}

// decidingRows returns a row for each kind of deciding move and what became of it.
func (x *comparison) decidingRows(pairs []*pair) (rows []Row) {
	for _, p := range x.pairs {
		if !slices.Contains(pairs, p) {
			continue
		}
		r := x.rowOf(p)
		if i := slices.IndexFunc(rows, r.hasFateOf); i >= 0 {
			rows[i].Moves = append(rows[i].Moves, r.Moves...)
			rows[i].IsDirect = rows[i].IsDirect || r.IsDirect
		} else {
			rows = append(rows, r)
		}
	}
	return rows
}

// pairOf returns the pair of a hindered move, or nil. A move that a node never made has no number, and may have no verb.
func (x *comparison) pairOf(h *account.Hindrance) (found *pair) {
	for _, p := range x.pairs {
		m := p.either()
		isUnknownAnswer := h.Move.Verb == "" && m.Plan == h.Move.Plan && m.IsAnswer()
		if m.Capital != h.Move.Capital || !isAlike(&m.Move, &h.Move) && !isUnknownAnswer {
			continue
		}
		if made := p.moves[Changed]; made != nil && made.Number != 0 && made.Number == h.Move.Number {
			return p
		}
		if x.changesResult(p) {
			found = p
		}
	}
	return found
}

// hasFateOf reports whether two rows have the same kind of move, and differ at most in their times.
func (r *Row) hasFateOf(other Row) bool {
	for side := range r.Cells {
		a, b := &r.Cells[side], &other.Cells[side]
		if a.State != b.State || a.Version != b.Version {
			return false
		}
	}
	a, b := &r.Cells[Changed], &other.Cells[Changed]
	hasSameRemark := a.Remark == b.Remark && reflect.DeepEqual(a.Others, b.Others)
	return hasSameRemark && isAlike(r.Moves[0], other.Moves[0]) && r.Stage == other.Stage
}
