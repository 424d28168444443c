package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/hold"
)

// This file gathers the facts from which [hold.Decide] tells whether a step waits.

func (g *gate) stepFacts(p *pending) hold.Step {
	m := p.step.Move
	step := hold.Step{
		AnswersWait:    g.scenario.AnswersWait,
		IsConsent:      m.Verb == terms.VerbConsent,
		OnIncident:     m.Incident != "",
		KeepsText:      g.keepsText(m),
		FollowsNewText: g.isUnrehearsedText(p.lastText),
		SetOffOn:       g.triggers.setOffOn[m],
	}
	if lacksVersion(m) {
		step.HeardVersion = p.played.Version
	}
	return step
}

// planFacts is called for each held move after each event, so it searches the other moves only where they can matter.
func (g *gate) planFacts(p *pending) hold.Plan {
	m, x := &p.played.Move, g.cueOf(p)
	plan := hold.Plan{Progress: g.progressOf(m.Plan), Overdue: g.isOverdue(m.Plan), HasOtherText: g.meetsOtherText(p, &x)}
	isPending := func(verb terms.Verb) bool {
		return g.followsUnrecorded(p, func(earlier *terms.Move) bool { return earlier.Verb == verb && earlier.Plan == m.Plan })
	}
	plan.ProposalPending = plan.Phase > hold.Voting && plan.Version < x.Version && isPending(terms.VerbPropose)
	if m.Verb == terms.VerbConfirm || m.Verb == terms.VerbObject && !m.IsAnswer() {
		plan.AnsweredPending = g.followsUnrecorded(p, func(earlier *terms.Move) bool { return answers(m, earlier) })
	}
	if awaited := g.awaitedAdoptions(p); len(awaited) > 0 {
		isOnAwaited := func(earlier *terms.Move) bool { return slices.Contains(awaited, earlier.Plan) }
		plan.LacksAdoption, plan.AdoptionDelayed = true, !x.Reached && g.followsUnrecorded(p, isOnAwaited)
	}
	if !x.Accepted || x.AfterVote { // only then can the second sentence of the rule apply
		plan.DutyPending = m.Step != "" && isPending(terms.VerbDo)
		plan.LastText = g.lastTextOf(p)
		plan.StageDelayed = g.lacksItsStage(m, plan.Progress)
	}
	return plan
}

// unadopted lists the plans that a move proposes to replace, and that are not adopted.
func (g *gate) unadopted(m *terms.Move) []string {
	if m.Draft == nil {
		return nil
	}
	isAdopted := func(id string) bool { return slices.Contains(g.adopted, id) }
	return slices.DeleteFunc(slices.Clone(m.Draft.Replaces), isAdopted)
}

// awaitedAdoptions is like unadopted, but returns nil if one of the plans has failed and no new proposal is pending.
func (g *gate) awaitedAdoptions(p *pending) []string {
	ids := g.unadopted(&p.played.Move)
	for _, id := range ids {
		proposes := func(earlier *terms.Move) bool { return earlier.Verb == terms.VerbPropose && earlier.Plan == id }
		if g.progressOf(id).Phase == hold.Over && !g.followsUnrecorded(p, proposes) {
			return nil
		}
	}
	return ids
}

// cueOf returns the cue of a move. It is zero if the rehearsal says nothing of it.
func (g *gate) cueOf(p *pending) cue {
	if p.step == nil {
		return cue{}
	}
	x := g.rehearsal.cues.of[scripted{p.step.Move, p.played.Capital}]
	if x.Cue = x.For(g.stepFacts(p)); !x.Reached {
		return cue{}
	}
	return x
}

// keepsText reports whether a move of the script may count only for the text that it is meant for.
func (g *gate) keepsText(m *terms.Move) bool {
	return g.scenario.AnswersKeepText && m.IsAnswer() && m.Version == 0
}

// isUnrehearsedText reports whether a move, which can be nil, has made a text that the rehearsal does not have.
func (g *gate) isUnrehearsedText(p *pending) bool {
	if p == nil || p.step == nil || p.played.Fate.Is != FateCounted {
		return false
	}
	return !g.rehearsal.cues.of[scripted{p.step.Move, p.played.Capital}].Accepted
}

// lastTextOf says what has become of the last proposal or amendment that came due before a move.
func (g *gate) lastTextOf(p *pending) hold.Text {
	switch text := g.missingText(p); {
	case text == nil:
		return hold.NotMissing
	case text.inTimeline:
		return hold.Lost
	case text.played.Verb == terms.VerbPropose:
		return hold.ProposalDelayed
	}
	return hold.AmendmentDelayed
}

// missingText returns the last text before a move, if faults have kept that from the record so far. For a move that
// names a version, it returns the first such text. It passes over those that the rules refuse anyway.
func (g *gate) missingText(p *pending) (missing *pending) {
	m, now := p.step.Move, g.progressOf(p.played.Plan)
	if m.Version != 0 && m.Version <= now.Version {
		return nil
	}
	for text := p.lastText; text != nil && text.played.Fate.Is != FateCounted; text = text.lastText {
		f := &text.played.Fate
		isNeedless := text.played.Verb == terms.VerbPropose && now.Phase != hold.Unproposed && now.Phase != hold.Over
		isHindered := !text.inTimeline || f.IsKeptOut() || f.IsWithheld()
		if isHindered && !isNeedless && (missing == nil || m.Version != 0) {
			missing = text
		}
	}
	return missing
}

// lacksItsStage reports whether only a later stage asks for an answer, and a fault has hindered the vote. Without
// such a fault, the answer is simply too early.
func (g *gate) lacksItsStage(m *terms.Move, now hold.Progress) bool {
	if now.Phase != hold.Voting || g.stageOf(m) <= now.Stage {
		return false
	}
	opened := g.state.Outline(m.Plan).Opened.Sub(g.scenario.Start)
	isOfPlan := func(q *pending) bool { return q.played.Plan == m.Plan }
	wasOut := func(c *capital) bool { // a policy that is out makes no move that could be delayed
		isAsked := c.policy != nil && g.state.IsAsked(m.Plan, c.id)
		return isAsked && (g.outUntil[c] > opened || !g.topology.canRecord(c))
	}
	return slices.ContainsFunc(g.moves.delayed, isOfPlan) || slices.ContainsFunc(g.capitals, wasOut)
}

// noteOut notes which policies lack a quorum from now until an instant.
func (g *gate) noteOut(until terms.Instant) {
	if !g.topology.faulted || !g.scenario.AnswersWait {
		return
	}
	for _, c := range g.capitals {
		if c.policy != nil && !g.topology.canRecord(c) {
			if g.outUntil == nil {
				g.outUntil = map[*capital]terms.Duration{}
			}
			g.outUntil[c] = until.Sub(g.scenario.Start)
		}
	}
}

// meetsOtherText reports whether an answer would count for another text than in the rehearsal, and must not.
// A rehearsal has no programs, so it does not know their texts.
func (g *gate) meetsOtherText(p *pending, x *cue) bool {
	m := &p.played.Move
	if !g.keepsText(p.step.Move) || x.Phase == hold.Unproposed {
		return false
	}
	v := g.state.Outline(m.Plan)
	if v == nil || m.Version != 0 && m.Version != v.Version { // the rules will refuse it
		return false
	}
	return !terms.SameSettings(v.Terms, x.text) && len(Programs(g.scenario)) == 0
}

// followsUnrecorded reports whether a move that was made before p, and is not recorded yet, passes a test.
func (g *gate) followsUnrecorded(p *pending, test func(*terms.Move) bool) bool {
	held := func(q *pending) bool { return q.order < p.order && !q.inTimeline && test(&q.played.Move) }
	return slices.ContainsFunc(g.held, held) || slices.ContainsFunc(g.capitals, func(c *capital) bool { return slices.ContainsFunc(c.queue, held) })
}

// answers reports whether a move confirms or contests an earlier one: a step that is said to be
// done, or a report.
func answers(m, earlier *terms.Move) bool {
	if m.Verb != terms.VerbConfirm && m.Verb != terms.VerbObject {
		return false
	}
	if earlier.Verb == terms.VerbDo {
		return earlier.Step == m.Step && (m.Against == "" || m.Against == earlier.Capital)
	}
	return earlier.Verb == terms.VerbReport && m.Incident != "" && earlier.Incident == m.Incident
}

// answersVote reports whether a released move was made before the end of its vote in the rehearsal.
func (g *gate) answersVote(p *pending) bool {
	return g.rehearsal.cues.of[scripted{p.step.Move, p.played.Capital}].Phase <= hold.Voting
}

// countedInVote reports whether the rules took a move of the script during its vote in the rehearsal.
func (g *gate) countedInVote(p *pending) bool {
	if p.step == nil || g.rehearsal.cues == nil {
		return false
	}
	x := g.rehearsal.cues.of[scripted{p.step.Move, p.played.Capital}]
	return x.Accepted && x.Phase == hold.Voting
}
