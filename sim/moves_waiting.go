package sim

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/core/hold"
	"github.com/parley-sim/parley/sim/internal/core/instant"
	"github.com/parley-sim/parley/sim/policy"
)

// This section holds a step of the script until its cue has come.

const waitsForItsCue = "the move it responds to is not committed yet"

// waitsForCue is called with each move of the script. If it returns false, the caller makes the move.
func (r *runner) waitsForCue(c *capital, p *pending) bool {
	switch {
	case r.cues != nil && r.cues.learning:
		r.learnCue(c, p)
		return true
	case !r.scenario.AnswersWait || !r.machines.faulted || p.step.NoWait:
		return false
	}
	if r.answerLatest(p); !r.comesTooEarly(p) {
		return false
	}
	r.early, p.played.Unreleased = append(r.early, p), true
	r.hold(c, p)
	return true
}

// hold notes that the script keeps a move.
func (r *runner) hold(c *capital, p *pending) {
	p.played.Fate.Is = FateNotMade
	r.noteAwaited(p, false)
	r.moves.reportWait(c, p, waitsForItsCue, false)
}

// answerLatest makes a move answer the latest text, even if its capital has not heard of that yet.
// It will have, by the time that it can record the move.
func (r *runner) answerLatest(p *pending) {
	if lacksVersion(p.step.Move) {
		m, c := p.played, r.byID[p.played.Capital]
		m.Version = r.state.Version(m.Plan)
		m.Unseen = max(c.versionOf(m.Plan), c.read[m.Plan]) < m.Version
	}
}

// releaseEarly makes the waiting moves whose cues have come, the earliest first, up to but without
// the move with some number. The reactions to one step come before the next. It reports whether anything was done.
func (r *runner) releaseEarly(before int) (released bool) {
	var last *scenarios.Step // a step of several capitals ends before any reaction
	for i := 0; i < len(r.early) && r.early[i].order < before; i++ {
		p := r.early[i]
		if r.answerLatest(p); r.comesTooEarly(p) {
			continue
		}
		isNewStep := last == nil || last.Pos != p.step.Pos || last.Text != p.step.Text // a joint step has a copy
		if isNewStep && r.actOnMove() {
			i, released = -1, true
			continue
		}
		last = p.step
		r.early = slices.Delete(r.early, i, i+1)
		if p.played.Unreleased { // else it was made before, and put back
			p.played.Unreleased, p.played.Released = false, instant.Set(r.now)
		}
		r.makeScripted(r.byID[p.played.Capital], p, true)
		i, released = -1, true // it may have been the cue of an earlier one
	}
	return released
}

// putsBack lets the next move in a capital's queue wait, if it is too early now that the capital's
// earlier moves are recorded: a step that is done again must follow the objection to the first time.
func (r *runner) putsBack(c *capital) bool {
	p := c.queue[0]
	mayBeRecorded := p.number != 0 || p.result != nil || p.inTimeline
	if !r.scenario.AnswersWait || mayBeRecorded || !r.comesTooEarly(p) {
		return false
	}
	r.moves.pop(c)
	i, _ := slices.BinarySearchFunc(r.early, p, func(a, b *pending) int { return a.order - b.order })
	r.early = slices.Insert(r.early, i, p)
	p.leaveNode(r.now)
	r.hold(c, p)
	return true
}

// comesTooEarly reports whether a fault has delayed what a move of the script answers.
func (r *runner) comesTooEarly(p *pending) bool {
	if p.step == nil || p.step.NoWait || r.cues == nil || !r.machines.faulted {
		return false
	}
	rehearsed := r.cues.of[scripted{p.step.Move, p.played.Capital}]
	verdict := hold.Decide(r.stepFacts(p), rehearsed.Cue, r.planFacts(p))
	return verdict == hold.Wait || verdict == hold.WaitIfRefused && r.wouldRefuse(p.played.Move)
}

// This section gathers the facts from which [hold.Decide] tells whether a step waits.

func (r *runner) stepFacts(p *pending) hold.Step {
	m := p.step.Move
	step := hold.Step{
		AnswersWait:    r.scenario.AnswersWait,
		IsConsent:      m.Verb == terms.VerbConsent,
		OnIncident:     m.Incident != "",
		KeepsText:      r.keepsText(m),
		FollowsNewText: r.isUnrehearsedText(p.lastText),
		SetOffOn:       r.triggers.setOffOn[m],
	}
	if lacksVersion(m) {
		step.HeardVersion = p.played.Version
	}
	return step
}

// planFacts is called for each held move after each event, so it searches the other moves only where they can matter.
func (r *runner) planFacts(p *pending) hold.Plan {
	m, x := &p.played.Move, r.cueOf(p)
	plan := hold.Plan{Progress: r.progressOf(m.Plan), Overdue: r.isOverdue(m.Plan), HasOtherText: r.meetsOtherText(p, &x)}
	isPending := func(verb terms.Verb) bool {
		return r.holdsBack(p, func(earlier *terms.Move) bool { return earlier.Verb == verb && earlier.Plan == m.Plan })
	}
	plan.ProposalPending = plan.Phase > hold.Voting && plan.Version < x.Version && isPending(terms.VerbPropose)
	if m.Verb == terms.VerbConfirm || m.Verb == terms.VerbObject && !m.IsAnswer() {
		plan.AnsweredPending = r.holdsBack(p, func(earlier *terms.Move) bool { return answers(m, earlier) })
	}
	if !x.Accepted || x.AfterVote { // only then can the second sentence of the rule apply
		plan.DutyPending = m.Step != "" && isPending(terms.VerbDo)
		plan.LastText = r.lastTextOf(p)
		plan.StageDelayed = r.lacksItsStage(m, plan.Progress)
	}
	return plan
}

// cueOf returns the cue of a move. It is zero if the rehearsal says nothing of it.
func (r *runner) cueOf(p *pending) cue {
	if p.step == nil {
		return cue{}
	}
	x := r.cues.of[scripted{p.step.Move, p.played.Capital}]
	if x.Cue = x.For(r.stepFacts(p)); !x.Reached {
		return cue{}
	}
	return x
}

// keepsText reports whether a move of the script may count only for the text that it is meant for.
func (r *runner) keepsText(m *terms.Move) bool {
	return r.scenario.AnswersKeepText && m.IsAnswer() && m.Version == 0
}

// isUnrehearsedText reports whether a move, which can be nil, has made a text that the rehearsal does not have.
func (r *runner) isUnrehearsedText(p *pending) bool {
	if p == nil || p.step == nil || p.played.Fate.Is != FateCounted {
		return false
	}
	return !r.cues.of[scripted{p.step.Move, p.played.Capital}].Accepted
}

// lastTextOf says what has become of the last proposal or amendment that came due before a move.
func (r *runner) lastTextOf(p *pending) hold.Text {
	switch text := r.missingText(p); {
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
func (r *runner) missingText(p *pending) (missing *pending) {
	m, now := p.step.Move, r.progressOf(p.played.Plan)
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
func (r *runner) lacksItsStage(m *terms.Move, now hold.Progress) bool {
	if now.Phase != hold.Voting || r.stageOf(m) <= now.Stage {
		return false
	}
	opened := r.state.Outline(m.Plan).Opened.Sub(r.scenario.Start)
	isOfPlan := func(q *pending) bool { return q.played.Plan == m.Plan }
	wasOut := func(c *capital) bool { // a policy that is out makes no move that could be delayed
		isAsked := c.policy != nil && r.state.IsAsked(m.Plan, c.id)
		return isAsked && (c.outUntil > opened || !r.machines.canRecord(c))
	}
	return slices.ContainsFunc(r.moves.delayed, isOfPlan) || slices.ContainsFunc(r.capitals, wasOut)
}

// noteOut notes which policies lack a quorum from now until an instant.
func (r *runner) noteOut(until terms.Instant) {
	if !r.machines.faulted || !r.scenario.AnswersWait {
		return
	}
	for _, c := range r.capitals {
		if c.policy != nil && !r.machines.canRecord(c) {
			c.outUntil = until.Sub(r.scenario.Start)
		}
	}
}

// meetsOtherText reports whether an answer would count for another text than in the rehearsal, and must not.
// A rehearsal has no programs, so it does not know their texts.
func (r *runner) meetsOtherText(p *pending, x *cue) bool {
	m := &p.played.Move
	if !r.keepsText(p.step.Move) || x.Phase == hold.Unproposed {
		return false
	}
	v := r.state.Outline(m.Plan)
	if v == nil || m.Version != 0 && m.Version != v.Version { // the rules will refuse it
		return false
	}
	return !terms.SameSettings(v.Terms, x.text) && len(Programs(r.scenario)) == 0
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

// holdsBack reports whether a move that was made before p, and is not recorded yet, passes a test.
func (r *runner) holdsBack(p *pending, test func(*terms.Move) bool) bool {
	held := func(q *pending) bool { return q.order < p.order && !q.inTimeline && test(&q.played.Move) }
	return slices.ContainsFunc(r.early, held) || slices.ContainsFunc(r.capitals, func(c *capital) bool { return slices.ContainsFunc(c.queue, held) })
}

// A script gives each answer a time, not the thing that it answers. If a fault delays that thing, the
// answer comes too early. A rehearsal without faults shows what the author meant: how far the plan
// has come when each move is made. That is the move's cue. Answers in one vote have the same cue, so
// they do not wait for each other: a capital that is down keeps nobody else from voting.

// cues is what a rehearsal has shown.
type cues struct {
	of     map[scripted]cue
	stages map[policy.Matter]terms.Instant // when each stage opened
	texts  map[string][]*Played            // the move that made each version of a plan

	learning bool // the rehearsal is under way
}

// scripted is one capital's move in a step.
type scripted struct {
	move    *terms.Move
	capital string
}

// cue is what a move of the script answers.
type cue struct {
	hold.Cue
	text      []terms.Setting // of the plan
	author    *Played         // the move that made that text; can be nil
	forbidden bool            // the rules refused it, since no stage lets its capital make it
}

// isOverdue reports whether a vote has opened after the date on which it was to close. It then closes
// within this instant, and a move that has waited for it must not slip in: the date would count for nothing.
func (r *runner) isOverdue(plan string) bool {
	v := r.state.Outline(plan)
	if v == nil || v.Outcome != terms.Open {
		return false
	}
	return slices.ContainsFunc(r.scenario.Charter.Procedure(v.Procedure).Stages, func(s terms.Stage) bool {
		return s.Name == v.Stage && s.Closes != 0 && s.Closes < v.Opened
	})
}

// rehearse plays the scenario without faults, and returns the cues of its moves.
func (p *Program) rehearse(seed int64) *cues {
	s := *p.scenario
	s.Expect = nil
	r := p.With(&s).runner(seed, Options{On: Direct})
	r.cues = &cues{of: map[scripted]cue{}, texts: map[string][]*Played{}, learning: true}
	_ = r.play() // as in Program.Play
	for key, x := range r.cues.of {
		if !x.Accepted && key.move.Plan != "" && r.state.Version(key.move.Plan) == 0 {
			r.cues.of[key] = cue{Cue: hold.Cue{Reached: true, Idle: true, AfterVote: true}}
		}
	}
	r.cues.learning, r.cues.stages = false, stagesOf(r.report.Timeline)
	return r.cues
}

// learnCue notes the cue of a move that is about to be made in the rehearsal, and makes it.
func (r *runner) learnCue(c *capital, p *pending) {
	m := p.step.Move
	x := cue{Cue: hold.Cue{Progress: r.progressOf(m.Plan), Reached: true, Overdue: r.isOverdue(m.Plan)}}
	if x.Phase > hold.Unproposed {
		x.text = r.state.Outline(m.Plan).Terms
	}
	if x.Phase > hold.Unproposed && isVote(m.Verb) && !r.state.IsAsked(m.Plan, c.id) { // a late answer to an earlier stage
		stages := r.scenario.Charter.Procedure(r.state.Outline(m.Plan).Procedure).Stages
		for x.Stage > 0 && !slices.Contains(stages[x.Stage].Members, c.id) {
			x.Stage--
		}
	}
	r.makeScripted(c, p, true)
	x.Accepted = p.played.Code == ""
	x.forbidden = p.played.Code == terms.RefusedNotAllowed && x.Phase == hold.Voting && r.stageOf(&p.played.Move) < 0
	x.Idle = !x.Accepted && x.Phase == hold.Over && !slices.Contains(r.adopted, m.Plan)
	isOfExtension := x.Accepted && m.Verb != terms.VerbConsent && x.Phase > hold.Voting && r.canBeExtended(m.Plan)
	x.AfterVote = x.Idle || m.IsAnswer() && x.Phase > hold.Voting && !isOfExtension
	if m.Version != 0 && m.Version < x.Version {
		x.Version, x.Stage = m.Version, max(0, r.stageOf(&p.played.Move))
	}
	if texts := r.cues.texts[m.Plan]; x.Version > 0 && x.Version <= len(texts) {
		x.author = texts[x.Version-1]
	}
	if !x.Accepted || m.Verb == terms.VerbConsent { // it came after the vote, but can count if a fault makes the vote last
		x.Phase = min(x.Phase, hold.Voting)
	}
	r.cues.of[scripted{m, c.id}] = x
}

// learnText notes a move that has counted, if it made a text of a rehearsal. x can be nil.
func (x *cues) learnText(m *Played) {
	if x != nil && x.learning && makesText(&m.Move) {
		x.texts[m.Plan] = append(x.texts[m.Plan], m)
	}
}

// stageOf returns the first stage that asks the capital of an answer. It returns -1 if none does, or for another move.
func (r *runner) stageOf(m *terms.Move) int {
	charter, v := &r.scenario.Charter, r.state.Outline(m.Plan)
	procedure := charter.Procedure(v.Procedure)
	for i, s := range procedure.Stages {
		if m.IsAnswer() && slices.Contains(slices.Concat(s.Members, charter.Holders(procedure, i, v.Terms)), m.Capital) {
			return i
		}
	}
	return -1
}

// prepareCues is called before each fault. Until the first, a run is its own rehearsal.
func (r *runner) prepareCues() {
	onlyCounts := r.options.On == directWithFaults && !r.scenario.AnswersWait
	if !r.machines.faulted && !onlyCounts {
		r.takeCues()
	}
}

// takeCues rehearses the script, unless that has been done.
func (r *runner) takeCues() {
	if r.cues == nil {
		p, err := CompileBrief(r.scenario)
		if err != nil { // never: this run has founded the same conference
			return
		}
		r.cues = p.rehearse(r.seed)
	}
	for _, c := range r.capitals {
		if c.policy != nil && r.scenario.AnswersWait { // otherwise a vote that opens a minute later would draw all delays anew
			c.policy.OldStages = r.cues.stages
		}
	}
}

// This section names what a step of the script waits for. It decides no record.

// noteAwaited notes in the fate of a move what it waits for now, or has waited for in vain.
func (r *runner) noteAwaited(p *pending, inVain bool) {
	f := &p.played.Fate
	if f.Awaited == nil {
		f.Awaited = &Awaited{}
	}
	if m := r.awaitedBy(p); m != nil {
		*f.Awaited = Awaited{Capital: m.Capital, Verb: m.Verb, Pos: m.Pos}
		x := r.cueOf(p)
		f.Awaited.OtherText = m == x.author && r.state.Version(m.Plan) >= x.Version
		if f.Awaited.OtherText && r.hasReplaced(m.Plan, x.Version) {
			f.Awaited.ForVersion = x.Version
		}
	}
	f.Awaited.InVain, f.Awaited.Stage = inVain, cmp.Or(r.awaitedStage(p), f.Awaited.Stage)
}

// hasReplaced reports whether the same steps as in the rehearsal have made a version of a plan, and another has followed.
func (r *runner) hasReplaced(plan string, version int) bool {
	var texts []*Played
	for i := range r.report.Timeline {
		it := &r.report.Timeline[i]
		if it.Kind == ItemMove && makesText(&it.Move.Move) && it.Move.Plan == plan && it.Move.Code == "" {
			texts = append(texts, it.Move)
		}
	}
	isSameStep := func(a, b *Played) bool { return !a.Policy && a.Pos == b.Pos && a.Capital == b.Capital }
	return len(texts) > version && slices.EqualFunc(texts[:version], r.cues.texts[plan][:version], isSameStep)
}

// awaitedStage returns the name of the later stage that an answer to the present text is for, or "".
func (r *runner) awaitedStage(p *pending) string {
	m, x, now := &p.played.Move, r.cueOf(p), r.progressOf(p.played.Plan)
	if !m.IsAnswer() || now.Phase != hold.Voting || now.Version < x.Version {
		return ""
	}
	stage := r.stageOf(m)
	if x.Accepted {
		stage = x.Stage
	}
	if stage <= now.Stage || r.meetsOtherText(p, &x) {
		return ""
	}
	return r.scenario.Charter.Procedure(r.state.Outline(m.Plan).Procedure).Stages[stage].Name
}

// awaitedBy returns the move that is to bring the cue of another, or nil.
func (r *runner) awaitedBy(p *pending) *Played {
	m, x := &p.played.Move, r.cueOf(p)
	lacksText := r.state.Version(m.Plan) < x.Version || r.meetsOtherText(p, &x)
	if text := r.missingText(p); (!x.Accepted || x.AfterVote) && text != nil {
		return text.played
	}
	if lacksText {
		isItsText := func(q *pending) bool {
			return makesText(&q.played.Move) && q.played.Plan == m.Plan && r.cueOf(q).Version < x.Version
		}
		return cmp.Or(r.lastMissing(p, isItsText), x.author)
	}
	isAnswered := func(q *pending) bool { return answers(m, &q.played.Move) }
	leadsThere := func(q *pending) bool {
		isOnTheWay := r.cueOf(q).IsBehind(x.Progress) || q.played.Step != "" && m.Step != ""
		isNeedless := q.step != nil && x.Accepted && !r.cueOf(q).Accepted
		return q.played.Plan == m.Plan && isOnTheWay && !isNeedless
	}
	return cmp.Or(r.lastMissing(p, isAnswered), r.lastMissing(p, leadsThere))
}

// lastMissing returns the last delayed move before p that passes a test and has not counted, or nil.
func (r *runner) lastMissing(p *pending, test func(*pending) bool) *Played {
	for _, q := range slices.Backward(r.moves.delayed) {
		if q.order < p.order && q.played.Fate.Is != FateCounted && test(q) {
			return q.played
		}
	}
	return nil
}

// neverGotItsCue reports whether a refused move was meant for a text, a stage or an agreement that faults have prevented.
func (r *runner) neverGotItsCue(p *pending) bool {
	m, x := p.played, r.cueOf(p)
	now := r.progressOf(m.Plan)
	switch {
	case now.Phase <= hold.Voting || m.Early:
		return false
	case m.Fate.Awaited != nil && now.Phase == hold.Over:
		return true
	case !x.Accepted:
		return (x.Idle || x.Phase == hold.Unproposed) && r.missingText(p) != nil
	}
	hasFailed := !slices.Contains(r.adopted, m.Plan)
	needsMore := now.Stage < x.Stage || x.Phase > hold.Voting
	return m.Fate.Awaited != nil || now.Version < x.Version || hasFailed && needsMore
}

// Unless answers wait, a move can come before what it answers. A fault can also make it too late, or prevent
// what it answers for good, and the rules refuse all three alike. This file tells them apart: see Played.Early.

// judgeEarly is called before each try of a move.
func (r *runner) judgeEarly(p *pending) {
	if p.inTimeline {
		return
	}
	p.mayBeEarly = !r.scenario.AnswersWait && r.comesTooEarly(p)
	m := &p.played.Move
	canBeAwaited := func(earlier *terms.Move) bool {
		if r.isBeforeCue(p) {
			return earlier.Plan == m.Plan || earlier.Verb == terms.VerbPledge
		}
		isOnSameThing := earlier.Plan == m.Plan && earlier.Step == m.Step && !earlier.IsAnswer()
		return isOnSameThing || answers(m, earlier)
	}
	isOfUnheardText := p.mayBeEarly && m.Version != 0 && m.Version < r.state.Version(m.Plan)
	p.played.Early = isOfUnheardText || p.mayBeEarly && r.holdsBack(p, canBeAwaited)
}

// followEarly is called when the record has a move that may be early.
func (r *runner) followEarly(p *pending, e *terms.Entry) {
	deadlines, _ := e.SplitEvents()
	switch {
	case len(deadlines) > 0 && !r.isBeforeCue(p): // only the record was behind, for lack of a quorum
		p.played.Early = false
	case !p.played.Early && r.isBeforeCue(p):
		r.beforeCue = append(r.beforeCue, p)
	}
}

// confirmEarly marks the recorded moves whose cues have come after all.
func (r *runner) confirmEarly() {
	r.beforeCue = slices.DeleteFunc(r.beforeCue, func(p *pending) bool {
		p.played.Early = !r.isBeforeCue(p) && r.progressOf(p.played.Plan).Phase != hold.Over
		return p.played.Early
	})
}

// isBeforeCue reports whether the plan of a scripted move has not come as far as in the rehearsal.
func (r *runner) isBeforeCue(p *pending) bool {
	return r.progressOf(p.played.Plan).IsBehind(r.cues.of[scripted{p.step.Move, p.played.Capital}].Progress)
}
