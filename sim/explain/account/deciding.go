package account

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// FailuresOf returns the failures behind some hindrances, each once. It returns nil unless those of each are known.
func FailuresOf(hindrances []Hindrance) (all []*Failure) {
	for _, h := range hindrances {
		if len(h.By) == 0 {
			return nil
		}
		for _, f := range h.By {
			if !slices.Contains(all, f) {
				all = append(all, f)
			}
		}
	}
	return all
}

// Behind returns the failures to name for some of the deciding moves: the culprits that hindered them, or else
// whatever did. If that is not known, it returns all culprits.
func (p *Plan) Behind(moves []Hindrance) []*Failure {
	through := FailuresOf(moves)
	if through == nil || p.Culprits == nil {
		return p.Timely()
	}
	direct := slices.DeleteFunc(slices.Clone(p.Culprits), func(f *Failure) bool {
		return !slices.Contains(through, f) && !f.strikesOnTheWay(moves)
	})
	if len(direct) == 0 {
		return through
	}
	return direct
}

// Indirect returns the culprits that hindered none of the deciding moves. One may have brought the vote about.
func (p *Plan) Indirect() []*Failure {
	direct := p.Behind(p.Deciding)
	return slices.DeleteFunc(p.Timely(), func(f *Failure) bool { return slices.Contains(direct, f) })
}

// Timely returns the culprits, without those that began after the vote that the others have decided.
// Such a fault would have decided in their place, but did not.
func (p *Plan) Timely() []*Failure {
	all := slices.Clone(p.Culprits)
	isLater := func(f *Failure) bool { return f.From > p.View.DecidedAt }
	canStandIn := p.Share == EachEnough || p.Share == NoneNeeded
	if !canStandIn || p.FaultCameLater() || len(all) == 0 || isLater(all[0]) {
		return all
	}
	return slices.DeleteFunc(all, isLater)
}

// addDeciding finds the faults that have changed the fate of a plan, and the moves through which they did.
func (b *Book) addDeciding(p *Plan, final *terms.PlanView) {
	r := b.machines.run
	c, _ := r.culpritsOf(context.Background(), nil, final) // see Prepare
	var failures []*Failure
	for _, f := range r.Failures() {
		if slices.Contains(c.steps, f.Pos) {
			failures = append(failures, f)
		}
	}
	if slices.ContainsFunc(failures, func(f *Failure) bool { return f.From > b.now }) { // it is too early to tell
		p.Cause, p.Faultless, p.Change = Unknown, nil, Unchanged
		return
	}
	if len(c.without) == 1 && failures != nil {
		p.WithoutCulprits = planIn(c.without[0], final.ID)
		p.ChangeByCulprits = Compare(final, p.WithoutCulprits)
	}
	for _, h := range b.deciding(final, c.without) {
		if h.Made <= b.now {
			p.Deciding, p.Hindrances = append(p.Deciding, h), including(p.Hindrances, h)
		}
	}
	if p.Deciding == nil && len(c.without) > 0 {
		p.Through = changedRelative(r.report, c.without[0], final.ID)
	}
	// Of one step that strikes several capitals, name those that matter.
	through := FailuresOf(p.Deciding)
	p.Share = c.share
	p.Culprits = slices.DeleteFunc(failures, func(f *Failure) bool {
		isOfSameStep := func(x *Failure) bool { return x.Pos == f.Pos }
		isBeside := !slices.Contains(through, f) && slices.ContainsFunc(through, isOfSameStep)
		return isBeside && !f.strikesOnTheWay(p.Deciding)
	})
}

// changedRelative returns the plan whose other fate explains why an agreement starts, or is replaced, in only one
// of two runs. It returns "" if there is none.
func changedRelative(this, other *sim.Report, plan string) string {
	with, without := planIn(this, plan), planIn(other, plan)
	if with.Agreement == nil || without == nil || without.Agreement == nil {
		return ""
	}
	var relatives []string
	if HasHeld(with) != HasHeld(without) {
		relatives = plansIn(slices.Concat(with.Agreement.WaitsFor, without.Agreement.WaitsFor))
	} else if Successor(with.Agreement) != Successor(without.Agreement) {
		relatives = []string{Successor(with.Agreement), Successor(without.Agreement)}
	}
	for _, id := range relatives {
		a, b := planIn(this, id), planIn(other, id)
		if a != nil && b != nil && Compare(a, b) != Unchanged {
			return id
		}
	}
	return ""
}

// plansIn returns the plans whose states some conditions test.
func plansIn(conditions []terms.Condition) (ids []string) {
	for _, c := range conditions {
		if c.Plan != "" {
			ids = append(ids, c.Plan)
		}
		ids = slices.Concat(ids, plansIn(c.All), plansIn(c.Any))
	}
	return ids
}

// strikesOnTheWay reports whether the step of a failure hindered a move that was made before it. Any node
// that the step struck may have had the move by then, so none of them can be left out.
func (f *Failure) strikesOnTheWay(moves []Hindrance) bool {
	isOfSameStep := func(x *Failure) bool { return x.Pos == f.Pos && x.From == f.From }
	return slices.ContainsFunc(moves, func(h Hindrance) bool {
		return h.Made != 0 && h.Made < f.From && slices.ContainsFunc(h.By, isOfSameStep)
	})
}

// Counterpart returns the run to compare with, for a plan whose fate a fault has changed: the run without the
// culprits if one replay singles them out, and otherwise the run without any fault.
func (r *Run) Counterpart(p *Plan) *sim.Report {
	if p.WithoutCulprits == nil {
		return r.Faultless()
	}
	c, _ := r.culpritsOf(context.Background(), nil, planIn(r.report, p.View.ID)) // addDeciding has played it
	return c.without[0]
}

// Compared returns the report of a run, with its scenario, and its [Run.Counterpart].
func (r *Run) Compared(p *Plan) (this, other *sim.Report) {
	own := *r.report
	own.Scenario = r.scenario // a report that was stored or sent has none
	return &own, r.Counterpart(p)
}

// Compared is [Run.Compared] for the run of a book. Both are nil unless a fault has changed the plan's fate.
func (b *Book) Compared(p *Plan) (this, other *sim.Report) {
	r := b.machines.run
	if p.Cause != Fault || r == nil || r.report == nil {
		return nil, nil
	}
	return r.Compared(p)
}

// deciding returns the moves that count for a plan in some replays, and that a fault kept from that in the run.
func (b *Book) deciding(final *terms.PlanView, replays []*sim.Report) (all []Hindrance) {
	r := b.machines.run
	if known, has := r.deciding.Load(final.ID); has {
		return known.([]Hindrance)
	}
	for _, other := range replays {
		d := difference{book: b, run: r, replay: other, with: final, without: planIn(other, final.ID)}
		for _, x := range d.losses() {
			all = including(all, x.Hindrance)
		}
	}
	r.deciding.Store(final.ID, all)
	return all
}

// including adds a hindrance to a list, unless that has one of such a move.
func including(all []Hindrance, h Hindrance) []Hindrance {
	if slices.ContainsFunc(all, func(x Hindrance) bool { return isAlike(&x.Move, &h.Move) }) {
		return all
	}
	return append(all, h)
}

// HasSeveralFaults reports whether faults of several steps have struck. One can then undo the effect of another,
// so the run without any fault says nothing about each of them.
func (b *Book) HasSeveralFaults() bool {
	all := b.Struck()
	return slices.ContainsFunc(all, func(f *Failure) bool { return f.Pos != all[0].Pos })
}
