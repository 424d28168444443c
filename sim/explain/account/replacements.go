package account

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Replaced is the word for an expired agreement that a later one has ended.
const Replaced = "replaced"

// Successor returns the id of the plan that has replaced an agreement, or "". The agreement can be nil.
func Successor(a *terms.Agreement) string {
	if a == nil || a.Facts.Ending == nil {
		return ""
	}
	return a.Facts.Ending.ReplacedBy
}

// SuccessorIn is like [Successor], for the event that ends the agreement.
func SuccessorIn(e *terms.Event) string {
	if e.Facts == nil || e.Facts.Ending == nil {
		return ""
	}
	return e.Facts.Ending.ReplacedBy
}

// StatusOf returns the status of an agreement as people read it, which can be [Replaced].
func StatusOf(a *terms.Agreement) string {
	if Successor(a) != "" {
		return Replaced
	}
	return string(a.Status)
}

// Replacement is one that waits for capitals although the successor is in force, or did so until the successor ended.
type Replacement struct {
	Old, Successor string
	OldStatus      terms.Status
	Missing        []string // bound by the old agreement alone, in the order of the charter
	IsMissed       bool     // the successor has ended, and the other fields describe that moment
}

// Replacements lists those in which a plan is the old agreement or the successor.
func (b *Book) Replacements(plan string) (all []Replacement) {
	for successor, v := range b.votes {
		if successor != plan && !slices.Contains(v.fate.replaces, plan) {
			continue
		}
		for _, x := range append(b.waitingReplacements(successor), v.fate.missed...) {
			if plan == x.Old || plan == successor {
				all = append(all, x)
			}
		}
	}
	slices.SortStableFunc(all, func(x, y Replacement) int { return cmp.Compare(x.Successor, y.Successor) })
	return all
}

func (b *Book) waitingReplacements(successor string) (all []Replacement) {
	v := b.votes[successor]
	if v == nil || v.fate.status != terms.InForce {
		return nil
	}
	for _, id := range v.fate.replaces {
		old := b.votes[id]
		if old == nil || old.fate.last() != "" {
			continue
		}
		if missing := b.boundOnlyBy(old, v); missing != nil {
			all = append(all, Replacement{Old: id, Successor: successor, OldStatus: old.fate.status, Missing: missing})
		}
	}
	return all
}

// keepMissedReplacements notes those that still wait when an event ends their successor. Call it before [fate.take].
func (b *Book) keepMissedReplacements(e *terms.Event) {
	if e.Kind != terms.EventExpired && e.Kind != terms.EventCollapsed {
		return
	}
	for _, x := range b.waitingReplacements(e.Plan) {
		x.IsMissed = true
		f := &b.votes[e.Plan].fate
		f.missed = append(f.missed, x)
	}
}

func (b *Book) boundOnlyBy(old, successor *vote) (ids []string) {
	for _, c := range b.charter.Capitals {
		if b.binds(old, c.ID) && !b.binds(successor, c.ID) {
			ids = append(ids, c.ID)
		}
	}
	return ids
}

// binds reports whether an adopted plan binds a capital. No event lists them all.
func (b *Book) binds(v *vote, capital string) bool {
	if isBound, hasChanged := v.fate.ties[capital]; hasChanged {
		return isBound
	}
	if p := cmp.Or(v.voting, b.charter.Procedure(v.procedure)); p != nil && len(p.Binds) > 0 {
		return slices.Contains(p.Binds, capital)
	}
	for _, s := range slices.Backward(v.stages) {
		if s.end == nil {
			continue
		}
		if t := s.end.Tally; slices.Contains(slices.Concat(t.Consent, t.Object, t.Abstain), capital) {
			return slices.Contains(t.Consent, capital)
		}
	}
	return false
}
