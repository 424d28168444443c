package check

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// agreement is the state of an adopted plan. [world.viewAgreement] computes the missing fields of
// its terms.Agreement.
type agreement struct {
	terms.Agreement
	endPassed  bool // its last date has passed, but a condition may keep it in force: see lastEnd
	steps      []*step
	endedWith  string         // the capital that went out when the agreement collapsed, if one did
	replacedBy string         // the plan that replaced it, if one did
	violated   map[string]int // by capital: the number of its violations

	proposed terms.Moment              // the proposed extension: a duration or a date; zero: none
	answers  map[string]terms.Position // by capital: its answer to an extension
	named    map[string]terms.Moment   // by capital: what it last asked for with the verb "extend"
	delays   map[string]terms.Delay    // by step: the request for more time that is on the table
}

// The reasons why an agreement no longer binds a capital, as in terms.Exit.
const (
	denounced = "denounced"
	excluded  = "excluded"
)

// hasAgreement reports whether the plan is adopted and its agreement is not over.
func (p *plan) hasAgreement() bool { return p.agreement != nil && !p.agreement.isOver() }

func (a *agreement) isOver() bool { return a.Status == terms.Expired || a.Status == terms.Collapsed }

// hasEnd reports whether the agreement has a last date. A date that has passed counts, too: after
// it, a condition can keep the agreement in force.
func (a *agreement) hasEnd() bool { return a.Until != 0 || a.endPassed }

func (a *agreement) binds(capital string) bool { return slices.Contains(a.Bound, capital) }

// createAgreement creates the agreement of an adopted plan.
func (w *world) createAgreement(p *plan) {
	a := &agreement{answers: map[string]terms.Position{}, named: map[string]terms.Moment{}, delays: map[string]terms.Delay{},
		violated: map[string]int{}}
	a.Status = terms.Awaiting
	a.Bound = w.capitalsThat(func(capital string) bool {
		return p.consented[capital] && len(p.procedure.Binds) == 0 || slices.Contains(p.procedure.Binds, capital)
	})
	if at := w.endOf(p.draft.Starts, w.now); at > w.now {
		a.Starts = at
	}
	p.agreement = a
	for i := range p.draft.Steps {
		x := &p.draft.Steps[i]
		s := &step{StepView: terms.StepView{ID: x.ID, Title: x.Title, By: x.By, Every: x.Every, Is: terms.StepWaiting, Since: w.now}, draft: x, plan: p}
		a.steps, w.steps[x.ID] = append(a.steps, s), append(w.steps[x.ID], s)
	}
	if !slices.ContainsFunc(p.lifetimes(), func(l terms.Lifetime) bool { return l.For.At == 0 }) {
		a.Until = w.lastEnd(p)
	}
}

// tryToEnter puts a new agreement into force if its start has come, and everything that it requires holds.
func (w *world) tryToEnter(p *plan) {
	if p.agreement.Starts == 0 && w.allHold(p.draft.Requires, p, w.metConditions(), nil) {
		w.enter(p)
	}
}

// enterIntoForce puts agreements into force if their start has come and their requirements hold.
// Agreements that require each other enter into force together. So the function first assumes that
// all waiting agreements whose start has come are in force. Then it drops each one whose
// requirements do not hold, until nothing changes. It returns false if none is left.
func (w *world) enterIntoForce(counts counting) bool {
	inForce := assumed{}
	for _, p := range w.plans {
		if p.agreement != nil && p.agreement.Status == terms.Awaiting && p.agreement.Starts == 0 {
			inForce[p] = string(terms.InForce)
		}
	}
	for before := -1; before != len(inForce); {
		before = len(inForce)
		for p := range inForce {
			if !w.allHold(p.draft.Requires, p, counts, inForce) {
				delete(inForce, p)
			}
		}
	}
	for p := range inForce {
		w.enter(p)
	}
	return len(inForce) > 0
}

// enter puts the agreement of a plan into force.
func (w *world) enter(p *plan) {
	a := p.agreement
	a.Status, a.Since, a.Until, a.endPassed = terms.InForce, w.now, w.lastEnd(p), false
}

// lifetimes lists how long the agreement can last. The draft can name a term, such as "length".
// Then the list has the value of this term in the plan's text, such as 30d. The list is empty if
// the agreement has no end: the draft gives no lifetime, or the text does not set the named term.
func (p *plan) lifetimes() (all []terms.Lifetime) {
	for _, l := range p.draft.Lifetimes() {
		if l.Term != "" {
			v := valueOf(p.Terms, l.Term)
			if v == nil {
				return nil
			}
			l.For.After = v.Duration
		}
		all = append(all, l)
	}
	return all
}

// lastEnd returns the last date on which an agreement can end, if it enters into force now. The
// conditions that can keep the agreement in force after this date do not count here.
func (w *world) lastEnd(p *plan) (end terms.Instant) {
	for _, l := range p.lifetimes() {
		if at := w.until(l.For); l.While == nil && (end == 0 || at > end) { // before 1970, instants are negative
			end = at
		}
	}
	return end
}

// hasRunOut reports whether an agreement has reached its end: its last date, if it has one, has
// passed, and no condition keeps it in force. An agreement that is not yet in force when this date
// passes has also reached its end. An agreement with no date and no conditions never reaches
// its end.
func (w *world) hasRunOut(p *plan, counts counting) bool {
	a := p.agreement
	if a.Status != terms.InForce {
		return a.Status == terms.Awaiting && a.endPassed
	}
	lifetimes := p.lifetimes()
	return len(lifetimes) > 0 && a.Until == 0 && !slices.ContainsFunc(lifetimes, func(l terms.Lifetime) bool {
		return l.While != nil && w.holds(l.While, p, counts, nil)
	})
}

// carryOutAgreement carries out what is due now in an agreement, in this order: its start, the exit
// of capitals whose notice period is over, the deadlines of steps, and its end.
func (w *world) carryOutAgreement(p *plan) {
	a := p.agreement
	if w.isDue(a.Starts) {
		a.Starts = 0
	}
	for _, e := range slices.Clone(a.Leaving) {
		if e.At <= w.now && !a.isOver() {
			w.removeParty(p, e.Capital, denounced)
		}
	}
	for _, s := range a.steps {
		if w.isDue(s.deadline()) && !a.isOver() {
			w.passDeadline(s)
		}
	}
	if w.isDue(a.Until) && !a.isOver() {
		a.Until, a.endPassed = 0, true
		w.endIfRunOut(p, w.metConditions())
	}
}

// endIfRunOut ends an agreement that has reached its end, or extends it if the vote on an extension
// is won. It returns false if the agreement has not reached its end.
func (w *world) endIfRunOut(p *plan, counts counting) bool {
	if !w.hasRunOut(p, counts) {
		return false
	}
	if p.agreement.Status != terms.InForce || !w.extend(p, true) {
		p.agreement.Status, p.agreement.Until = terms.Expired, w.now
	}
	return true
}

func (w *world) collapse(p *plan) { p.agreement.Status, p.agreement.Until = terms.Collapsed, w.now }

// removeParty changes an agreement so that it no longer binds a capital. The parameter "reason"
// is "denounced" or "excluded".
//
// If the procedure names the capitals that are bound, the agreement does not collapse. Otherwise,
// it collapses in two cases:
//   - It now binds fewer than two capitals.
//   - A stage needs the consent of this capital: the consents of all bound capitals win the stage,
//     but without the consent of this capital they do not.
func (w *world) removeParty(p *plan, capital, reason string) {
	a := p.agreement
	before := a.Bound
	a.Bound = slices.DeleteFunc(slices.Clone(before), func(c string) bool { return c == capital })
	a.Leaving = without(a.Leaving, capital)
	a.Out = append(without(a.Out, capital), terms.Exit{Capital: capital, Reason: reason, At: w.now})
	if len(p.procedure.Binds) > 0 {
		return
	}
	collapses := len(a.Bound) < 2
	for stage := range p.procedure.Stages {
		v := w.stageVote(p, stage)
		v.withoutQuorum = true
		wonBy := func(consenting []string) bool {
			v.position = positionsOf(consenting, nil)
			return v.wins()
		}
		collapses = collapses || wonBy(before) && !wonBy(a.Bound)
	}
	if collapses {
		w.collapse(p)
		a.endedWith = capital
	}
}

// without returns the exits from an agreement, but leaves out the exit of one capital.
func without(exits []terms.Exit, capital string) []terms.Exit {
	return slices.DeleteFunc(exits, func(e terms.Exit) bool { return e.Capital == capital })
}

// isOut reports whether a capital is out of the agreement for one of the given reasons, such as
// "excluded".
func (a *agreement) isOut(capital string, reasons ...string) bool {
	return slices.ContainsFunc(a.Out, func(e terms.Exit) bool { return e.Capital == capital && slices.Contains(reasons, e.Reason) })
}

// join carries out a consent to an adopted plan. It returns false if the capital was not asked
// about the plan or was excluded, if the agreement is over, or if the consent has a condition.
// Otherwise the agreement now binds the capital, even if the capital had denounced the agreement.
// But if the procedure names the capitals that are bound, the consent changes nothing.
func (w *world) join(p *plan, m *terms.Move) (accepted bool) {
	a, asked := p.agreement, false
	for stage := range p.procedure.Stages {
		asked = asked || slices.Contains(w.stageVote(p, stage).asked, m.Capital)
	}
	if !asked || a.isOver() || m.If != nil || a.isOut(m.Capital, excluded) {
		return false
	}
	if len(p.procedure.Binds) == 0 {
		a.Bound = w.capitalsThat(func(c string) bool { return c == m.Capital || a.binds(c) })
		a.Leaving, a.Out = without(a.Leaving, m.Capital), without(a.Out, m.Capital)
	}
	return true
}

// denounce ends an agreement for one capital: at once, or when its notice period is over. It
// returns false if this is not possible, for example because the capital is not bound.
func (w *world) denounce(p *plan, capital string) (accepted bool) {
	a := p.agreement
	if a.isOver() || len(p.procedure.Binds) > 0 || !a.binds(capital) {
		return false
	}
	if p.draft.Notice == 0 {
		w.removeParty(p, capital, denounced)
	} else if !slices.ContainsFunc(a.Leaving, func(e terms.Exit) bool { return e.Capital == capital }) {
		a.Leaving = append(a.Leaving, terms.Exit{Capital: capital, Reason: denounced, At: w.deadline(w.now, p.draft.Notice)})
	}
	return true
}
