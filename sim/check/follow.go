package check

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// advance sets the time to an instant, and carries out all deadlines before this instant. If the
// parameter "inclusive" is true, it also carries out the deadlines at this instant.
func (w *world) advance(to terms.Instant, inclusive bool) {
	for first := true; ; first = false {
		at := w.nextDeadline()
		if at == 0 || at > to || at == to && !inclusive {
			break
		}
		if first || at > w.now {
			clear(w.moved)
		}
		w.now = at
		w.carryOutDeadlines()
		w.follow()
	}
	w.now = to
}

// nextDeadline returns the earliest time at which a plan or an agreement can change without a move.
// If there is no such time, it returns 0.
func (w *world) nextDeadline() (next terms.Instant) {
	add := func(at terms.Instant) {
		if at != 0 && (next == 0 || at < next) {
			next = at
		}
	}
	for _, p := range w.plans {
		if add(p.Closes); !p.hasAgreement() {
			continue
		}
		add(p.agreement.Starts)
		add(p.agreement.Until)
		for _, e := range p.agreement.Leaving {
			add(e.At)
		}
		for _, s := range p.agreement.steps {
			add(s.deadline())
		}
	}
	return next
}

// carryOutDeadlines carries out what is due now, plan by plan. First, it marks all plans whose vote
// closes now, since a consent to one plan can depend on the result of another: for example, Kyiv
// consents to an exchange if the truce is adopted.
func (w *world) carryOutDeadlines() {
	for _, p := range w.plans {
		if w.isDue(p.Closes) {
			p.closing = true
			w.addSilentConsents(p)
		}
	}
	for _, p := range w.plans {
		switch {
		case p.closing:
			w.closeStage(p)
		case p.hasAgreement():
			w.carryOutAgreement(p)
		}
	}
}

// addSilentConsents is called when the time for the vote on a stage ends. If silence means consent
// in this stage, it adds a consent for each member that gave no answer and has not left the
// conference.
func (w *world) addSilentConsents(p *plan) {
	s := &p.procedure.Stages[p.stage]
	for _, m := range s.Members {
		_, said := p.said[m]
		_, vetoed := p.vetoes[m]
		if s.Silence == terms.SilenceConsent && !said && !vetoed && !w.isAway(m) && !w.needsAnswerOf(p, m) {
			p.said[m] = position{Position: terms.Consent}
		}
	}
}

// follow carries out the consequences of a move or a deadline. After each change, it checks all
// plans again, until nothing changes any more.
func (w *world) follow() {
	for again := true; again; {
		counts := w.metConditions()
		first := func(change func(*plan, counting) bool) bool {
			return slices.ContainsFunc(w.plans, func(p *plan) bool { return p.hasAgreement() && change(p, counts) })
		}
		again = w.closeFirst(counts) || w.enterIntoForce(counts) || first(w.changeStep) || first(w.endIfRunOut) ||
			w.replace() || first(w.extendEarly)
	}
	for _, p := range w.plans {
		if p.hasAgreement() {
			w.clearDelays(p)
		}
	}
}

// closeFirst ends the vote on the first open plan whose stage is decided now: the plan passes the
// stage, or everybody has answered in a stage with "decides: at-close". It returns false if no vote
// ends.
func (w *world) closeFirst(counts counting) bool {
	for _, p := range w.plans {
		if p.Outcome != terms.Open || p.unchanged {
			continue
		}
		if v := w.vote(p, counts); p.passes(v) || p.decidesAtClose() && !p.waitsForAmendment() && v.allAnswered(true) {
			p.unchanged = false
			if p.passes(v) {
				w.count(p, counts)
			} else {
				w.closeStage(p)
			}
			return true
		}
		p.unchanged = true
		for _, s := range p.said {
			p.unchanged = p.unchanged && s.when == nil
		}
	}
	return false
}

// closeStage ends the vote on a plan's stage. The plan is decided, or moves to its next stage.
func (w *world) closeStage(p *plan) {
	p.closing, p.unchanged = true, false
	w.count(p, w.metConditions())
}

// count carries out the result of a vote that closes.
func (w *world) count(p *plan, counts counting) {
	v := w.vote(p, counts)
	switch {
	case !v.wins():
		w.decide(p, v.outcome(), v)
	case p.lacksAnswer(v):
		w.decide(p, terms.Lapsed, v)
	default:
		w.pass(p, v, counts)
	}
}

// pass lets a plan pass its stage. All plans that win against rivals now are adopted before that.
func (w *world) pass(p *plan, v *vote, counts counting) {
	adopted, _ := w.contest(counts)
	for _, winner := range adopted {
		w.adopt(winner, counts)
	}
	switch {
	case p.Outcome != terms.Open:
	case p.isInLastStage():
		w.adopt(p, counts)
		adopted = append(adopted, p)
	default:
		p.remember(v)
		w.hearVoters(p, v)
		w.openStage(p, p.stage+1)
	}
	for _, q := range adopted {
		w.tryToEnter(q)
	}
}

// decide gives a plan its outcome, and ends the vote.
func (w *world) decide(p *plan, o terms.Outcome, v *vote) {
	p.remember(v)
	p.MoreTime = nil
	p.closing, p.Outcome, p.DecidedAt, p.Closes, p.Tally = false, o, w.now, 0, v.tally()
	if p.Verdict = terms.Lost.String(); o == terms.Adopted {
		p.Verdict = terms.Won.String()
	}
}
