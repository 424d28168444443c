package why

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
)

// participles has the past participle of each verb that the text of a change can have, such as
// "vetoed" in "Kyiv had vetoed truce".
var participles = map[terms.Verb]string{terms.VerbPropose: "proposed", terms.VerbAmend: "amended", terms.VerbConsent: "consented to",
	terms.VerbObject: "objected to", terms.VerbAbstain: "abstained on", terms.VerbVeto: "vetoed", terms.VerbLift: "lifted a veto or objection to",
	terms.VerbCall: "closed the vote on", terms.VerbWithdraw: "withdrawn", terms.VerbPledge: "pledged",
	terms.VerbUnpledge: "withdrawn the pledge of",
	terms.VerbLeave:    "left the talks", terms.VerbReturn: "returned to the talks", terms.VerbDenounce: "denounced",
	terms.VerbExtend: "agreed to extend", terms.VerbDo: "fulfilled", terms.VerbConfirm: "confirmed", terms.VerbSay: "spoken",
	terms.VerbAdmit: "agreed to admit", terms.VerbExpel: "agreed to expel"}

// insteadOf has the words for each kind of answer that a change can replace. Silence is none, also if
// it counts as consent.
var insteadOf = map[account.Kind]string{account.Consented: " instead of consenting", account.Objected: " instead of objecting",
	account.Vetoed: " instead of vetoing it", account.Abstained: " instead of abstaining"}

var kindsByVerb = map[terms.Verb]account.Kind{terms.VerbConsent: account.Consented, terms.VerbObject: account.Objected,
	terms.VerbVeto: account.Vetoed, terms.VerbAbstain: account.Abstained}

// addAnswers adds changes of what capitals answer to a plan: a capital gives another answer, gives
// no answer, or answers although it did not answer in the run.
func (f *changeFinder) addAnswers() {
	for _, r := range f.rounds {
		if !slices.Contains(f.votePlans, r.plan) {
			continue
		}
		moreConsent, moreObjections := f.canHelp(r.plan)
		for _, a := range r.answers {
			step := f.stepOf(a)
			if step < 0 {
				continue // a policy has answered
			}
			removal, now := removeFromStep(step, a.Capital), account.PositionOf(a.Verb)
			if now == terms.Object && moreConsent || now == terms.Consent && moreObjections {
				kind, policy := KindPosition, ""
				if a.Verb == terms.VerbVeto {
					kind = KindVeto
				}
				if f.policyOf(a.Capital) != nil {
					policy = ", and had voted automatically instead"
				}
				text := phrase{"had not " + participles[a.Verb] + " ", f.dayText(a.First) + policy}
				f.addVote(kind, a.Capital, &changedVote{r, a.Time, text}, removal)
			}
			f.addOtherAnswers(r, a.Capital, a, removal)
		}
		for _, id := range r.voters() {
			if a := r.lastAnswerOf(id); a == nil || a.Policy {
				f.addOtherAnswers(r, id, a)
			}
		}
	}
	for _, id := range f.votePlans {
		f.addUnreached(id)
	}
}

// addOtherAnswers adds a change for each other answer of a capital that could lead to the goal,
// such as "Kyiv had consented to it instead of objecting". The parameter "answer" is the capital's
// answer in the run, or nil if it did not answer. If this answer is in the script, the parameter
// edits has the edit that removes it there.
func (f *changeFinder) addOtherAnswers(r *round, id string, answer *sim.Played, edits ...fileEdit) {
	now, at := r.positionOf(id), r.opened
	if !f.isOnTime(r.openedBy) {
		at = at.Add(terms.Minute) // a step with a time comes before all else that happens at this time, so the answer must come later
	}
	if answer != nil {
		if now = account.PositionOf(answer.Verb); answer.First > r.opened || answer.Policy || f.isOnTime(answer) {
			at = answer.First
		}
	}
	next := f.stepAfter(r, answer, at)
	instead := ""
	if answer != nil {
		instead = insteadOf[kindsByVerb[answer.Verb]]
	} else if insteadOf[r.answerOf(id).Is] != "" { // the edit keeps the move that has given the capital its position
		instead = ", changing its position"
	}
	// A consent counts for a plan, and an objection counts against it. All other positions are
	// not in this map, so they count 0.
	support := map[terms.Position]int{terms.Object: -1, terms.Consent: 1}
	moreConsent, moreObjections := f.canHelp(r.plan)
	for i, verb := range []terms.Verb{terms.VerbAbstain, terms.VerbConsent, terms.VerbObject} { // the smallest change first
		more := support[account.PositionOf(verb)] - support[now]
		if more == 0 || more > 0 && !moreConsent || more < 0 && !moreObjections {
			continue
		}
		step := f.newStep(id, at, terms.Move{Verb: verb, Plan: r.plan})
		if next >= 0 {
			step = step.before(next)
		}
		own, instead := slices.Clone(edits), instead
		if more > 0 { // a lost no would undo the new answer, if it were not for the fault
			for _, no := range f.keptOutNoes(r, id, at) {
				own = append(own, removeFromStep(f.stepOf(no), id))
				instead = insteadOf[kindsByVerb[no.Verb]]
			}
		}
		own = append(own, step)
		anew := f.anew(id, terms.Move{Verb: verb, Plan: r.plan}, at, f.timeOf(r))
		text := phrase{"had " + participles[verb] + " ", anew + instead + f.dayText(at)}
		c := f.addVote(KindPosition, id, &changedVote{r, at, text}, own...)
		if c.extent, c.answer = i+1, verb; len(edits) == 0 {
			c.target = fmt.Sprintf("answer/%s/%d/%s/%s/", r.plan, r.version, r.stage, id)
		}
	}
}

// keptOutNoes returns the scripted vetoes and objections of a capital that a fault keeps out of a round, from a time on.
func (f *changeFinder) keptOutNoes(r *round, id string, from terms.Instant) (noes []*sim.Played) {
	until := f.timeOf(r).until
	for _, it := range f.base.Timeline {
		m := it.Move
		if m == nil || m.Capital != id || m.Plan != r.plan || account.PositionOf(m.Verb) != terms.Object {
			continue
		}
		isInRound := from <= m.Fate.Due && m.Fate.Due < until
		isKnown := slices.ContainsFunc(noes, func(no *sim.Played) bool { return no.Pos == m.Pos })
		if isInRound && isKeptFromVote(m) && f.stepOf(m) >= 0 && !isKnown {
			noes = append(noes, m)
		}
	}
	return noes
}

// isOnTime reports whether a step of the script has made a move at its time, and not when a
// condition was met. The move can be nil.
func (f *changeFinder) isOnTime(m *sim.Played) bool {
	step := f.stepOf(m)
	return step >= 0 && f.scenario.Script[step].When == nil
}

// stepAfter returns the step before which a new answer must stand, or -1 if it can stand at the end
// of the script. There it would come too late if a step such as a call ends the round at the same
// instant. The parameter "old" is the answer that it replaces, or nil.
func (f *changeFinder) stepAfter(r *round, old *sim.Played, at terms.Instant) int {
	if !f.isOnTime(r.closedBy) || r.closedBy.First != at {
		return -1
	}
	if !f.isOnTime(old) {
		return f.stepOf(r.closedBy)
	}
	step := f.stepOf(old)
	if slices.ContainsFunc(f.base.Timeline, func(it sim.Item) bool {
		return it.Move != nil && it.Move.First == at && it.Move.Plan == r.plan && f.stepOf(it.Move) > step
	}) {
		return step
	}
	return -1
}

// planName names a plan in the text of a change. The plan that is explained is "it".
func (f *changeFinder) planName(plan string) string {
	if plan == f.view.ID {
		return "it"
	}
	return f.words.Plan(plan)
}

// addUnreached adds changes for the stages that a plan did not reach, if more consent can lead to
// the goal. In each change, one capital consents in such a stage. If nobody
// proposed the plan, addUnreached also adds changes in which one capital proposes the plan.
func (f *changeFinder) addUnreached(plan string) {
	proc, rounds := f.votingOf(plan), f.roundsOf(plan)
	if !f.goal.moreConsent {
		return
	}
	for _, c := range f.scenario.Charter.Capitals {
		if len(rounds) == 0 && c.Role != terms.Observer && (len(proc.Proposers) == 0 || slices.Contains(proc.Proposers, c.ID)) {
			propose, at := terms.Move{Verb: terms.VerbPropose, Plan: plan}, f.scenario.Start
			f.addChangeBy(KindMove, []string{c.ID}, "had proposed "+f.planName(plan)+f.anew(c.ID, propose, at, always)+" (day 1)", f.newStep(c.ID, at, propose))
		}
	}
	for _, stage := range proc.Stages {
		if slices.ContainsFunc(rounds, func(r *round) bool { return r.stage == stage.Name }) {
			continue
		}
		is, where := string(terms.Open), ""
		if len(proc.Stages) > 1 {
			is, where = stage.Name, inStage(stage.Name)
		}
		for _, id := range stage.Members {
			step := f.newStepWhen(id, is, terms.Move{Verb: terms.VerbConsent, Plan: plan})
			f.addChangeBy(KindPosition, []string{id}, "had then consented to "+f.planName(plan)+where, step).answer = terms.VerbConsent
		}
	}
}
