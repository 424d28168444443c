package sim

// This file finds the move that has set off a step with "when": see [Played.SetsOff]. It changes nothing in the run.

// noteCauses notes the waiting steps whose conditions a move has just made true. The move is nil if only time has
// passed. If its entry has also passed a deadline, a new state need not be its work.
func (tr *triggers) noteCauses(m *Played, passesDeadline bool) {
	if tr.brief {
		return
	}
	for i := range tr.waiting {
		step := &tr.waiting[i]
		if step.Trigger != nil && step.Trigger.AboutNodes() { // the nodes have not settled yet
			continue
		}
		holds, byMove := tr.isTriggered(step.Step)
		switch {
		case !holds:
			step.cause = nil
		case step.wasFalse && (byMove || !passesDeadline):
			step.cause = m
		}
		step.wasFalse = !holds
	}
}

// causeOf returns the move that has made the condition of a step true, or nil.
func (tr *triggers) causeOf(step waitingStep) *Played {
	e := step.Trigger
	if e == nil || len(e.Nodes) == 0 {
		return step.cause
	}
	claim := &e.Parts()[0]
	counter := tr.evaluator.counters[counted{claim, tr.byID[e.Nodes[0]]}]
	if counter == nil || e.Not || claim.Not || !step.wasFalse {
		return nil
	}
	return counter.lastNeeded
}
