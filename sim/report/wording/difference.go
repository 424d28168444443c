package wording

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/contrast"
)

// IsOfSteps returns a test of whether a failure comes from the same step of the script as one of some others.
func IsOfSteps(all []*account.Failure) func(*account.Failure) bool {
	return func(f *account.Failure) bool {
		return slices.ContainsFunc(all, func(x *account.Failure) bool { return x.Pos == f.Pos })
	}
}

func (t Contraster) HasSameAgreement() bool {
	a, b := t.C.Outcomes[contrast.Base].View, t.C.Outcomes[contrast.Changed].View
	return a.Agreement != nil && b.Agreement != nil && !account.OtherText(a, b)
}

func (t Contraster) NeedsTable(p *account.Plan) bool {
	if t.HasSameAgreement() && len(p.Deciding) > 0 { // the sentences say more about obligations and who is bound
		return false
	}
	differences, namesMove := len(t.C.Rows)+len(t.C.Terms), len(p.Deciding) > 0 || t.delayedRow(p) != nil
	return differences > 1 || differences == 1 && !namesMove
}

// ChangedBy says as a clause what the faults did, and returns those that it names.
func (t Contraster) ChangedBy(p *account.Plan) (clause string, named []*account.Failure) {
	if p.Overdue && len(p.Deciding) == 0 {
		return t.Located(p.Timely()) + t.keptOpen(p, ", since the nodes could not commit"), p.Timely()
	}
	r := t.delayedRow(p)
	isStale := func(h account.Hindrance) bool { return h.IsStale() }
	switch {
	case p.Through != "":
		return t.Located(p.Timely()) + t.changedThrough(p), p.Timely()
	case r != nil && len(p.Deciding) == 0:
		named = slices.DeleteFunc(slices.Clone(r.Delay.By), func(f *account.Failure) bool { return !IsOfSteps(p.Culprits)(f) })
	case slices.ContainsFunc(p.Deciding, isStale): // such an answer would not have counted in time either
		return t.directCause(p), p.Behind(p.Deciding)
	case r != nil && r.Cells[contrast.Changed].State != contrast.Uncommitted: // otherwise the row has no time to add
		named = p.Behind(p.Deciding)
	case len(p.Deciding) > 0:
		return t.directCause(p), p.Behind(p.Deciding)
	default:
		return t.Located(p.Timely()) + " " + t.firstDifference(p), p.Timely()
	}
	return t.Located(named) + terse.Only(p.Share == account.AllNeeded, t.Jointly(named)) + " " + t.delay(r, named), named
}

// delayedRow returns the row that has just the deciding moves, if the culprits have delayed them. Without
// deciding moves, it prefers a row whose result changes. It can return nil.
func (t Contraster) delayedRow(p *account.Plan) (first *contrast.Row) {
	for i := range t.C.Rows {
		r := &t.C.Rows[i]
		switch {
		case r.Delay == nil || !slices.ContainsFunc(r.Delay.By, IsOfSteps(p.Culprits)):
		case len(p.Deciding) > 0 && !hasJust(r, p.Deciding):
		case len(p.Deciding) == 0 && !contrast.MayBeCause(t.C, r):
		case r.ChangesResult():
			return r
		case first == nil:
			first = r
		}
	}
	return first
}

func hasJust(r *contrast.Row, all []account.Hindrance) bool {
	isMissing := func(h account.Hindrance) bool {
		return !slices.ContainsFunc(r.Moves, func(m *terms.Move) bool {
			return m.Capital == h.Move.Capital && m.Verb == h.Move.Verb && m.Plan == h.Move.Plan && m.Step == h.Move.Step
		})
	}
	return len(r.Moves) == len(all) && !slices.ContainsFunc(all, isMissing)
}

// delay says what some faults did to a row: "delayed South's consent from day 5 to day 9, 1 day past the deadline".
func (t Contraster) delay(r *contrast.Row, by []*account.Failure) string {
	c := &r.Cells[contrast.Changed]
	if c.State == contrast.Uncommitted || c.State == contrast.NotMade {
		return "kept " + t.label(r) + " from being committed"
	}
	words := "delayed " + t.label(r)
	isOther := func(f *account.Failure) bool { return !IsOfSteps(by)(f) }
	hadBegun := func(f *account.Failure) bool { return f.From <= r.Delay.From }
	explainAll := !slices.ContainsFunc(r.Delay.By, isOther) && slices.ContainsFunc(by, hadBegun)
	if c.At > r.Delay.From && explainAll {
		words += " from " + t.Plus(r.Delay.Fraction).Since(r.Delay.From) + " to " + t.Plus(c.Fraction).Since(c.At)
	} else { // these faults do not account for the whole delay
		words += ", which arrived on " + t.Plus(c.Fraction).Since(c.At)
	}
	switch c.Remark {
	case contrast.PastDeadline, contrast.VoteOver, contrast.After:
		return words + ", " + t.remark(c)
	}
	return words
}

// Located names some failures with their place in the file: "a partition (talks.yaml:9)".
func (w Words) Located(all []*account.Failure) string {
	if len(all) == 0 {
		return "faults"
	}
	lines := w.LinesOf(all)
	isInFile := len(lines) > 0 && !slices.Contains(lines, 0)
	return w.Failures(all) + terse.Only(isInFile, " ("+strings.Join(terse.Each(lines, w.PlaceOfLine), ", ")+")")
}

// OtherOutcome says how the plan ends in the other run. If only that run adopts it, the adoption is the difference.
func (t Contraster) OtherOutcome(p *account.Plan) string {
	other := t.C.Outcomes[contrast.Base].View
	isOnlyAdoption := p.View.Agreement == nil && other.Agreement != nil && other.Agreement.Status == terms.InForce
	if !isOnlyAdoption || CountSteps(t.Book.Failures()) > 1 {
		return t.WithoutFaults(p)
	}
	return fmt.Sprintf("Without %s, v%d would have been adopted on %s.", t.AllFailures(p), other.Version, t.Since(other.DecidedAt))
}

// This file words what faults did to a plan whose fate they changed, although they hindered no deciding move.

// keptOpen says, after the name of the culprits, what they did to an overdue vote. Replays show only that the
// plan has another fate without them. One that has ended may have changed no more than who leads.
func (w Words) keptOpen(p *account.Plan, reason string) string {
	if named := p.Timely(); len(w.Book.Lasting(named)) < len(named) {
		return " changed the course of the run, and the nodes could not close the vote"
	}
	return " kept the vote from closing" + reason
}

// firstEffect writes as a clause the first difference that the culprits made. The subject names them all.
func (w Words) firstEffect(subject string, p *account.Plan) string {
	if p.Overdue {
		return subject + w.keptOpen(p, "")
	}
	this, other := w.Book.Compared(p)
	if other == nil {
		return subject + " changed the outcome"
	}
	t := Contraster{w, contrast.Of(other, this, p.View.ID)}
	r := t.delayedRow(p)
	if p.Through != "" {
		return subject + w.changedThrough(p)
	}
	if r == nil {
		return subject + " " + t.firstDifference(p) + t.Redirection(p)
	}
	isIndirect := func(f *account.Failure) bool { return !IsOfSteps(r.Delay.By)(f) }
	if slices.ContainsFunc(p.Timely(), isIndirect) {
		direct := slices.DeleteFunc(slices.Clone(p.Culprits), isIndirect)
		subject += fmt.Sprintf(" contributed, and %d of them", CountSteps(direct))
	}
	return subject + " " + t.changeOfMoves(r) + t.Redirection(p)
}

// changedThrough continues the name of the faults, if they have decided a plan through another one.
func (w Words) changedThrough(p *account.Plan) string {
	return " changed the outcome of " + w.Plan(p.Through) + ", and thereby of this plan"
}

// Redirection continues the first difference if another fault hits another leader. That alone can change the outcome.
func (t Contraster) Redirection(p *account.Plan) string {
	return terse.Only(len(p.Deciding) == 0 && t.C.HitsOtherLeader, ", and changed which node a fault of the leader hits")
}

// firstDifference says, after the name of the faults, which move they changed first, or else which event.
func (t Contraster) firstDifference(p *account.Plan) string {
	if r := t.C.FirstMoves(); r != nil {
		return t.changeOfMoves(r)
	}
	was, now := t.C.FirstEvent[contrast.Base], t.C.FirstEvent[contrast.Changed]
	switch {
	case was == nil && now == nil:
		return "changed the outcome"
	case now == nil && p.Stalled:
		return "kept " + t.milestone(was) + " from being recorded"
	case now == nil:
		return "prevented " + t.milestone(was) + " on " + t.Since(was.Time)
	case was == nil:
		return "led to " + t.milestone(now) + " on " + t.Since(now.Time)
	}
	return "moved " + t.milestone(now) + " from " + t.Since(was.Time) + " to " + t.Since(now.Time)
}

// changeOfMoves says what faults did to the moves of a row: "delayed South's veto".
func (t Contraster) changeOfMoves(r *contrast.Row) string {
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
func (t Contraster) milestone(e *terms.Event) string {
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
