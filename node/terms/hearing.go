package terms

import "slices"

// This file keeps a stage from passing over a capital that has vetoed the plan: see [Edition.HearsVetoers].

// hearing is what a plan remembers for that. It is zero before edition 8. Clones share the lists.
type hearing struct {
	Vetoers []string // who has vetoed any version of the plan, also in an earlier proposal
	Unheard []string // those of them that have had no say on the present text: see [plan.hearVoter]
	Cut     bool     // an amendment has changed the text, and the stage has kept its deadline
}

// hear notes that a capital has answered the present text.
func (h *hearing) hear(id string) {
	if slices.Contains(h.Unheard, id) {
		h.Unheard = without(h.Unheard, id)
	}
}

// hearVoter notes that the i-th voter has had its say, with this position. Where it cannot veto, only a consent
// or an abstention counts: an objection or silence there leaves open whether it would veto.
func (p *plan) hearVoter(i int, position Position) {
	if id := p.ballot.voters[i].ID; slices.Contains(p.Unheard, id) && (position == Consent || position == Abstain || p.ballot.Vetoes(i)) {
		p.hear(id)
	}
}

// mustAnswer reports whether the i-th voter has no answer that counts, and its silence is not enough if the stage ends now.
func (s *State) mustAnswer(p *plan, i int) bool {
	id, hasNoTime := p.ballot.voters[i].ID, p.Closes != 0 && p.Closes == p.Opened
	isGone := s.isAway(id) && !p.Answers[i].Awaited
	switch {
	case !s.edition().HearsVetoers() || p.position(i) != Absent || isGone:
		return false
	case hasNoTime, p.Answers[i].If != nil && slices.Contains(p.Vetoers, id):
		return true
	}
	hadFullWindow := p.closing == ClosedByWindow && p.stage().Closes == 0 && !p.Cut
	return slices.Contains(p.Unheard, id) && !hadFullWindow
}

// unheardHolders lists the voters that have a veto and must answer. Only a call passes the stage without them.
func (s *State) unheardHolders(p *plan) (ids []string) {
	if len(p.Vetoers) == 0 && p.Closes != p.Opened { // the usual case
		return nil
	}
	for i, v := range p.ballot.voters {
		if s.mustAnswer(p, i) && p.ballot.Vetoes(i) {
			ids = append(ids, v.ID)
		}
	}
	return ids
}

// LapsesWithout reports whether an open plan cannot pass its stage at the deadline unless a capital with a veto answers.
func (s *State) LapsesWithout(plan, capital string) bool {
	p, i := s.findVoter(plan, capital)
	if i < 0 || p.Closes == 0 {
		return false
	}
	atDeadline := *p
	atDeadline.closing = ClosedByWindow
	return s.mustAnswer(&atDeadline, i) && p.ballot.Vetoes(i)
}

// hearStage notes who has had its say in a stage that passes.
func (s *State) hearStage(p *plan) {
	for _, id := range p.Unheard {
		if i := p.voterIndex(id); i >= 0 && !s.isAway(id) && !s.mustAnswer(p, i) {
			p.hearVoter(i, p.position(i))
		}
	}
}

// isPastVetoer reports whether a capital that has vetoed the plan has a veto in an earlier stage, and none in the present one.
func (s *State) isPastVetoer(p *plan, id string) bool {
	hasVetoIn := func(stage int) bool { return slices.Contains(s.stageBallot(p, stage).VetoHolders(), id) }
	for stage := range p.StageIndex {
		if hasVetoIn(stage) {
			return !hasVetoIn(p.StageIndex)
		}
	}
	return false
}
