package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/core/hold"
	"github.com/parley-sim/parley/sim/internal/core/instant"
)

// gate holds a move of the script while a fault delays what it answers, such as a vote on a proposal that is not
// committed yet. The rehearsal tells it what each move answers. It decides whether a move waits, and says in the
// move's fate what for: see gate_reasons.go. It submits nothing and plays no step. Of faults it knows only that there
// has been one, and who has a quorum.
type gate struct {
	*env
	topology  *topology
	moves     *moveList
	triggers  *triggers
	rehearsal *rehearsal

	held      []*pending                  // moves that wait for what they answer, the earliest first
	beforeCue []*pending                  // moves that were recorded before what they answer
	outUntil  map[*capital]terms.Duration // of capitals with a policy: until when each last lacked a quorum, from the start
}

const waitsForItsCue = "the move it responds to is not committed yet"

// holds is called with each move of the script, outside the rehearsal. If it returns false, the caller makes the move.
func (g *gate) holds(c *capital, p *pending) bool {
	g.rehearsal.noteDue(c, p)
	if !g.scenario.AnswersWait || !g.topology.faulted || p.step.NoWait {
		return false
	}
	if g.answerLatest(p); !g.comesTooEarly(p) {
		return false
	}
	g.held, p.played.Unreleased = append(g.held, p), true
	g.hold(c, p)
	return true
}

// nextReady returns the earliest held move whose cue has come, or nil. It looks only at the moves before
// the one with some number.
func (g *gate) nextReady(before int) *pending {
	for _, p := range g.held {
		if p.order >= before {
			break
		}
		if g.answerLatest(p); !g.comesTooEarly(p) {
			return p
		}
	}
	return nil
}

// release lets a held move through. The caller makes it.
func (g *gate) release(p *pending) {
	g.held = slices.DeleteFunc(g.held, func(other *pending) bool { return other == p })
	if p.played.Unreleased { // else it was made before, and put back
		p.played.Unreleased, p.played.Released = false, instant.Set(g.now)
	}
}

// putsBack lets the next move in a capital's queue wait, if it is too early now that the capital's
// earlier moves are recorded: a step that is done again must follow the objection to the first time.
func (g *gate) putsBack(c *capital) bool {
	p := c.queue[0]
	mayBeRecorded := p.number != 0 || p.result != nil || p.inTimeline
	if !g.scenario.AnswersWait || mayBeRecorded || !g.comesTooEarly(p) {
		return false
	}
	g.moves.pop(c)
	i, _ := slices.BinarySearchFunc(g.held, p, func(a, b *pending) int { return a.order - b.order })
	g.held = slices.Insert(g.held, i, p)
	p.leaveNode(g.now)
	g.hold(c, p)
	return true
}

// hold notes that the script keeps a move.
func (g *gate) hold(c *capital, p *pending) {
	p.played.Fate.Is = FateNotMade
	g.noteAwaited(p, false)
	g.moves.reportWait(c, p, waitsForItsCue, false)
}

// answerLatest makes a move answer the latest text, even if its capital has not heard of that yet.
// It will have, by the time that it can record the move.
func (g *gate) answerLatest(p *pending) {
	if lacksVersion(p.step.Move) {
		m, c := p.played, g.byID[p.played.Capital]
		m.Version = g.state.Version(m.Plan)
		m.Unseen = max(c.versionOf(m.Plan), c.read[m.Plan]) < m.Version
	}
}

// comesTooEarly reports whether a fault has delayed what a move of the script answers.
func (g *gate) comesTooEarly(p *pending) bool {
	if p.step == nil || p.step.NoWait || g.rehearsal.cues == nil || !g.topology.faulted {
		return false
	}
	rehearsed := g.rehearsal.cues.of[scripted{p.step.Move, p.played.Capital}]
	verdict := hold.Decide(g.stepFacts(p), rehearsed.Cue, g.planFacts(p))
	return verdict == hold.Wait || verdict == hold.WaitIfRefused && g.wouldRefuse(p.played.Move)
}

// This section gathers the facts from which [hold.Decide] tells whether a step waits.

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
		return g.holdsBack(p, func(earlier *terms.Move) bool { return earlier.Verb == verb && earlier.Plan == m.Plan })
	}
	plan.ProposalPending = plan.Phase > hold.Voting && plan.Version < x.Version && isPending(terms.VerbPropose)
	if m.Verb == terms.VerbConfirm || m.Verb == terms.VerbObject && !m.IsAnswer() {
		plan.AnsweredPending = g.holdsBack(p, func(earlier *terms.Move) bool { return answers(m, earlier) })
	}
	if !x.Accepted || x.AfterVote { // only then can the second sentence of the rule apply
		plan.DutyPending = m.Step != "" && isPending(terms.VerbDo)
		plan.LastText = g.lastTextOf(p)
		plan.StageDelayed = g.lacksItsStage(m, plan.Progress)
	}
	return plan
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

// holdsBack reports whether a move that was made before p, and is not recorded yet, passes a test.
func (g *gate) holdsBack(p *pending, test func(*terms.Move) bool) bool {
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
