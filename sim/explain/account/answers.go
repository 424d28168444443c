package account

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/veto"
)

// Plan returns the account of a plan, whose state after the moves so far is v.
//
// If the book has not followed the vote on this text, the answers are those of the tally. A consent
// that may have been silence is then left out.
func (b *Book) Plan(v *terms.PlanView) *Plan {
	p := &Plan{View: v, Closed: b.ended || v.Outcome != terms.Open}
	p.Stalled = b.isStalled() && canChange(v)
	p.VetoedBy = veto.By(b.Ballot, v)
	p.Overdue = b.isOverdue(v)
	p.Obstacle = b.Obstacle(v)
	p.Replacements = b.Replacements(v.ID)
	vote := b.votes[v.ID]
	switch {
	case v.Version == 0:
		p.Absence = b.Absence(v)
	case !vote.isAt(v):
		p.Stages = []Stage{{Name: v.Stage, Answers: b.fromTally(v), Passed: v.Outcome == terms.Adopted}}
		for i := range p.Stages[0].Answers {
			b.hinder(&p.Stages[0].Answers[i], v.ID, &stage{version: v.Version, opened: v.Opened, closed: v.DecidedAt})
		}
		p.Answers = slices.Clone(p.Stages[0].Answers)
	default:
		p.Amendment, p.Requests = vote.amendment, b.withRequests().RequestsOn(v.ID)
		for _, s := range vote.stages {
			p.Stages = append(p.Stages, b.stage(v.ID, s, &v.Tally))
		}
		p.Answers = b.lastAnswers(p, vote)
		if v.Outcome == terms.Adopted {
			p.PassedOver = b.PassedOver(v.ID)
			p.extensions = b.extensionsOf(v)
		}
	}
	b.addBlockers(p)
	b.addHindrances(p)
	b.addNoChance(p)
	b.addCause(p)
	return p
}

// isAt reports whether a vote has come as far as a plan. A cluster sends its plans and its record in
// two answers, so one of them can be newer.
func (v *vote) isAt(p *terms.PlanView) bool {
	return v != nil && v.version == p.Version && v.present().name == p.Stage && v.decided == (p.Outcome != terms.Open)
}

// Closed returns the stage that an event of the record has closed.
func (b *Book) Closed(e *terms.Event) Stage {
	if s := b.closedBy(e); s != nil {
		return b.stage(e.Plan, s, e.Tally)
	}
	return Stage{Name: e.Stage, Answers: b.fromTally(&terms.PlanView{Stage: e.Stage, Tally: *e.Tally})}
}

func (b *Book) closedBy(e *terms.Event) *stage {
	if v := b.votes[e.Plan]; v != nil {
		for _, s := range slices.Backward(v.past) {
			if s.version == e.Version && s.name == e.Stage {
				return s
			}
		}
	}
	return nil
}

// Last returns the stage that has adopted a plan, which these capitals have won.
func (b *Book) Last(plan string, winners []string) Stage {
	if v := b.votes[plan]; v != nil && v.decided && v.present().end != nil {
		return b.stage(plan, v.present(), nil)
	}
	return Stage{Answers: b.fromTally(&terms.PlanView{Tally: terms.Tally{Consent: winners}})}
}

// Absent returns the answers of some capitals that the present stage of a plan counts as absent.
func (b *Book) Absent(plan string, capitals []string) []Answer {
	v := b.votes[plan]
	if v == nil {
		return b.fromTally(&terms.PlanView{Outcome: terms.Open, Tally: terms.Tally{Absent: capitals}})
	}
	all := b.stage(plan, v.present(), &terms.Tally{Absent: capitals}).Answers
	return slices.DeleteFunc(all, func(a Answer) bool { return !slices.Contains(capitals, a.Capital) })
}

// stage returns the answers in a stage. tally is that of the stage, if it is open.
func (b *Book) stage(plan string, s *stage, tally *terms.Tally) Stage {
	told, vetoes, away := Stage{Name: s.name}, b.votes[plan].vetoes, b.away
	if s.end != nil {
		tally, vetoes, away = s.end.Tally, s.vetoes, s.away
		told.Passed = s.end.Kind == terms.EventStagePassed
		told.Early = told.Passed && s.end.Detail == string(terms.ClosedWon)
	}
	earlier := b.earlier(plan, s)
	told.Answers = b.counted(s.name, tally)
	for i := range told.Answers {
		a := &told.Answers[i]
		a.Is, a.Entry = kindOf(a.Counts, s.moves[a.Capital], vetoes[a.Capital])
		if a.Is == Silent && s.end == nil { // silence counts only at the close, so the book lacks this move yet
			a.Is = Consented
		}
		a.By = b.machines.makerOf(a.Entry)
		a.Earlier, a.version = earlier[a.Capital], s.version
		if !a.IsMove() {
			a.HeldBack, a.Away = s.heldBack[a.Capital], away[a.Capital]
			b.addTried(a, plan, s)
		}
		b.hinder(a, plan, s)
	}
	return told
}

// earlier returns the last answer that each party has given by a move in the stages before s.
func (b *Book) earlier(plan string, s *stage) map[string]*Answer {
	if s.previous == nil {
		return map[string]*Answer{}
	}
	all := b.earlier(plan, s.previous)
	for _, a := range b.counted(s.previous.name, s.previous.end.Tally) {
		a.Is, a.Entry = kindOf(a.Counts, s.previous.moves[a.Capital], s.previous.vetoes[a.Capital])
		if a.IsMove() {
			a.By, a.Earlier = b.machines.makerOf(a.Entry), all[a.Capital]
			all[a.Capital] = &a
		}
	}
	return all
}

// addTried adds to a missing answer what its party had said by the end of a stage, and an answer
// that was refused afterwards. s is nil if no stage has asked the party.
func (b *Book) addTried(a *Answer, plan string, s *stage) {
	t := b.triedBy(plan, a.Capital)
	a.Refused = t.refused
	if s != nil && s.end != nil {
		t = s.tried[a.Capital]
		a.Late = t.refused == nil && a.Refused != nil && a.Refused.Result.Code != terms.RefusedVersion
		a.Refused = cmp.Or(t.refused, a.Refused)
	}
	isLaterStage := s != nil && s.previous != nil
	a.Early = isLaterStage && a.Refused != nil && a.Refused.Move.Time < s.opened
	a.Withheld = cmp.Or(b.withheldAnswer(a.Capital, plan), b.machines.heldPast(a.Capital, plan, s))
	a.Undone, a.PastNo = t.undone, t.no
}

// kindOf is the one place that tells what a counted position was. move is the capital's last answer
// in the stage, and veto the one that stands; both can be nil.
func kindOf(counts terms.Position, move, veto *terms.Entry) (Kind, *terms.Entry) {
	switch {
	case counts == terms.Object && veto != nil:
		return Vetoed, veto
	case counts == terms.Object:
		return Objected, move
	case counts == terms.Abstain:
		return Abstained, move
	case counts == terms.Consent && consents(move):
		return Consented, move
	case counts == terms.Consent:
		return Silent, nil
	case consents(move) && move.Move.If != nil:
		return OnCondition, move
	}
	return None, nil
}

// counted returns an answer with its position for each capital of a tally, in the order of the charter.
func (b *Book) counted(stage string, t *terms.Tally) (all []Answer) {
	positions := map[string]terms.Position{}
	for position, ids := range [...][]string{terms.Consent: t.Consent, terms.Object: t.Object, terms.Abstain: t.Abstain, terms.Absent: t.Absent} {
		for _, id := range ids {
			positions[id] = terms.Position(position)
		}
	}
	for i := range b.charter.Capitals {
		id := b.charter.Capitals[i].ID
		if position, asked := positions[id]; asked {
			all = append(all, Answer{Capital: id, Stage: stage, Counts: position})
		}
	}
	return all
}

// Extension returns the answers in an open vote on extending an agreement. Silence counts only when it closes.
func (b *Book) Extension(t *terms.Tally) []Answer {
	return b.fromTally(&terms.PlanView{Outcome: terms.Open, Tally: *t})
}

// fromTally returns the answers of a vote whose moves are not known.
func (b *Book) fromTally(v *terms.PlanView) (all []Answer) {
	conditional := slices.Clone(v.Conditional)
	for _, r := range v.Because {
		if r.Facts != nil {
			conditional = append(conditional, r.Facts.Conditional...)
		}
	}
	maybeSilence := v.Outcome != terms.Open && b.mayCountSilence(v)
	for _, a := range b.counted(v.Stage, &v.Tally) {
		a.Is, _ = kindOf(a.Counts, nil, nil)
		switch {
		case a.Counts == terms.Consent && maybeSilence:
			continue
		case a.Counts == terms.Consent:
			a.Is = Consented
		case slices.ContainsFunc(v.Vetoes, func(x terms.VetoView) bool { return x.Capital == a.Capital }):
			a.Is = Vetoed
		case slices.ContainsFunc(conditional, func(x terms.ConditionalView) bool { return x.Capital == a.Capital }):
			a.Is = OnCondition
		}
		all = append(all, a)
	}
	return all
}

// mayCountSilence reports whether the stage of a plan counts silence or, if it is not known, whether any does.
func (b *Book) mayCountSilence(v *terms.PlanView) bool {
	counts := func(s terms.Stage) bool { return s.Silence == terms.SilenceConsent }
	if s := b.stageOf(v); s != nil {
		return counts(*s)
	}
	return slices.ContainsFunc(b.charter.Procedures, func(p terms.Procedure) bool { return slices.ContainsFunc(p.Stages, counts) })
}

func (b *Book) stageOf(v *terms.PlanView) *terms.Stage {
	if p := b.charter.ProcedureOf(v); p != nil {
		if i := slices.IndexFunc(p.Stages, func(s terms.Stage) bool { return s.Name == v.Stage }); i >= 0 {
			return &p.Stages[i]
		}
	}
	return nil
}

// lastAnswers returns the answer of each party in the last stage that asked it.
func (b *Book) lastAnswers(p *Plan, v *vote) (all []Answer) {
	last := map[string]Answer{}
	for _, s := range p.Stages {
		for _, a := range s.Answers {
			if before, asked := last[a.Capital]; asked {
				a = after(before, a, p.View.Outcome == terms.Adopted)
			}
			last[a.Capital] = a
		}
	}
	later := b.laterParties(p)
	for i := range b.charter.Capitals {
		id := b.charter.Capitals[i].ID
		a, asked := last[id]
		switch veto := v.vetoes[id]; {
		case asked:
		case veto != nil: // it outlasted an amendment, and its stage has not come again
			a = Answer{Capital: id, Is: Vetoed, Entry: veto, By: b.machines.makerOf(veto)}
		case later[id]:
			a = Answer{Capital: id, Is: None, Away: b.away[id]}
			b.addTried(&a, p.View.ID, nil)
		default:
			continue
		}
		a.Joined, a.version = v.joined[id] && a.Counts != terms.Consent, v.version
		a.Ended, a.PowerlessVeto = v.ended[id], v.powerless[id]
		all = append(all, a)
	}
	return all
}

// after returns what stands of a party's answers in two stages. As in the rules, an adopted plan has
// its last position in any stage.
func after(before, now Answer, adopted bool) Answer {
	hasNoPosition := !now.IsMove() && !now.BySilence()
	if adopted && hasNoPosition && before.Counts != terms.Absent {
		if now.Fault != nil {
			before.Fault = now.Fault
		}
		return before
	}
	return now
}

// laterParties returns whom the stages that a plan has not reached would have asked, if no more answers will come.
func (b *Book) laterParties(p *Plan) map[string]bool {
	later, procedure := map[string]bool{}, b.charter.ProcedureOf(p.View)
	if !p.Closed || procedure == nil {
		return later
	}
	reached := slices.IndexFunc(procedure.Stages, func(s terms.Stage) bool { return s.Name == p.View.Stage })
	for i := reached + 1; i < len(procedure.Stages); i++ {
		for _, id := range slices.Concat(procedure.Stages[i].Members, b.charter.Holders(procedure, i, p.View.Terms)) {
			later[id] = true
		}
	}
	return later
}

// Awaited returns those whose silence will count as consent when the time of an open vote ends.
func (b *Book) Awaited(p *Plan) []string {
	stage := b.stageOf(p.View)
	willClose := p.View.Outcome == terms.Open && p.View.Closes != 0 && !p.Stalled && !p.Overdue
	if !willClose || stage == nil || stage.Silence != terms.SilenceConsent {
		return nil
	}
	return Who(p.Present().Answers, func(a Answer) bool { return !a.IsMove() && a.Away == "" && slices.Contains(stage.Members, a.Capital) })
}

// IsExpelled reports whether the capital had been expelled by the end of the vote.
func (a Answer) IsExpelled() bool { return a.Away == Expelled }
