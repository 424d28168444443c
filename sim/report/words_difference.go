package report

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/explain/account"
	"github.com/parley-sim/parley/sim/internal/explain/contrast"
)

// This file words what faults did to a plan whose fate they changed, although they hindered no deciding move.

// keptOpen says, after the name of the culprits, what they did to an overdue vote. Replays show only that the
// plan has another fate without them. One that has ended may have changed no more than who leads.
func (w Words) keptOpen(p *account.Plan, reason string) string {
	if named := p.Timely(); len(w.book.Lasting(named)) < len(named) {
		return " changed the course of the run, and the nodes could not close the vote"
	}
	return " kept the vote from closing" + reason
}

// firstEffect writes as a clause the first difference that the culprits made. The subject names them all.
func (w Words) firstEffect(subject string, p *account.Plan) string {
	if p.Overdue {
		return subject + w.keptOpen(p, "")
	}
	this, other := w.book.Compared(p)
	if other == nil {
		return subject + " changed the outcome"
	}
	t := contraster{w, contrast.Of(other, this, p.View.ID)}
	r := t.delayedRow(p)
	if p.Through != "" {
		return subject + w.changedThrough(p)
	}
	if r == nil {
		return subject + " " + t.firstDifference(p) + t.redirection(p)
	}
	isIndirect := func(f *account.Failure) bool { return !isOfSteps(r.Delay.By)(f) }
	if slices.ContainsFunc(p.Timely(), isIndirect) {
		direct := slices.DeleteFunc(slices.Clone(p.Culprits), isIndirect)
		subject += fmt.Sprintf(" contributed, and %d of them", countSteps(direct))
	}
	return subject + " " + t.changeOfMoves(r) + t.redirection(p)
}

// changedThrough continues the name of the faults, if they have decided a plan through another one.
func (w Words) changedThrough(p *account.Plan) string {
	return " changed the outcome of " + w.Plan(p.Through) + ", and thereby of this plan"
}

// redirection continues the first difference if another fault hits another leader. That alone can change the outcome.
func (t contraster) redirection(p *account.Plan) string {
	return only(len(p.Deciding) == 0 && t.c.HitsOtherLeader, ", and changed which node a fault of the leader hits")
}

// firstDifference says, after the name of the faults, which move they changed first, or else which event.
func (t contraster) firstDifference(p *account.Plan) string {
	if r := t.c.FirstMoves(); r != nil {
		return t.changeOfMoves(r)
	}
	was, now := t.c.FirstEvent[contrast.Base], t.c.FirstEvent[contrast.Changed]
	switch {
	case was == nil && now == nil:
		return "changed the outcome"
	case now == nil && p.Stalled:
		return "kept " + t.milestone(was) + " from being recorded"
	case now == nil:
		return "prevented " + t.milestone(was) + " on " + t.since(was.Time)
	case was == nil:
		return "led to " + t.milestone(now) + " on " + t.since(now.Time)
	}
	return "moved " + t.milestone(now) + " from " + t.since(was.Time) + " to " + t.since(now.Time)
}

// changeOfMoves says what faults did to the moves of a row: "delayed South's veto".
func (t contraster) changeOfMoves(r *contrast.Row) string {
	was, now, moves := &r.Cells[contrast.Base], &r.Cells[contrast.Changed], t.label(r)
	switch {
	case now.State == contrast.NotMade:
		return "prevented " + moves
	case now.State == contrast.Uncommitted:
		return "kept " + moves + " from being committed"
	case was.State == contrast.NotMade:
		return "led to " + moves
	case now.At > was.At || r.Delay != nil:
		return "delayed " + moves
	case now.At < was.At:
		return "made " + moves + " come earlier"
	case now.State == contrast.Refused:
		return "kept " + moves + " from counting"
	case now.State == contrast.AfterVote:
		return "made " + moves + " come after the adoption"
	case now.Remark == contrast.ForVersion:
		return fmt.Sprintf("made %s count for v%d instead of v%d", moves, now.Version, was.Version)
	}
	return "made " + moves + " count"
}

var agreementNouns = map[terms.EventKind]string{
	terms.EventInForce: "entry into force", terms.EventExtended: "extension",
	terms.EventExpired: "expiry", terms.EventCollapsed: "collapse",
}

var decisionNouns = map[terms.Outcome]string{
	terms.Adopted: "adoption", terms.Lapsed: "lapse", terms.Withdrawn: "withdrawal",
}

// milestone names an event of [contrast.Contrast.FirstEvent]: "the adoption of v2".
func (t contraster) milestone(e *terms.Event) string {
	switch e.Kind {
	case terms.EventDecided:
		return fmt.Sprintf("the %s of v%d", cmp.Or(decisionNouns[terms.Outcome(e.Detail)], "defeat"), e.Version)
	case terms.EventJoined:
		return "the accession of " + t.Amid(e.Capitals)
	case terms.EventOut:
		return "the exit of " + t.Amid(e.Capitals)
	case terms.EventViolation:
		return "a violation by " + t.Amid(e.Capitals)
	}
	if account.SuccessorIn(e) != "" {
		return "the agreement's replacement"
	}
	return "the agreement's " + agreementNouns[e.Kind]
}
