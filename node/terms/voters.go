package terms

import (
	"cmp"
	"slices"
)

// This file tells reports who decides on a plan. The state machine does not depend on it.

// BallotOf returns the ballot by which the state decides on a plan in one of its stages. After an admission, the
// present charter can have other weights than that ballot. A view without an ID stands for a plan that is proposed now.
// The result is nil if the state does not have this proposal, or if the plan has no such stage.
func (s *State) BallotOf(v *PlanView, stage string) *Ballot {
	if s.charter == nil {
		return nil
	}
	procedure, atProposal := cmp.Or(v.Voting, s.founded.Procedure(v.Procedure)), s.charter
	if v.ID != "" {
		p := s.find(v.ID)
		if p == nil || p.Outcome != Open && p.Version < v.Version {
			return nil
		}
		if p.Version == v.Version && p.Stage == stage {
			return p.ballot
		}
		atProposal = p.charter
	}
	if procedure == nil {
		return nil
	}
	i := slices.IndexFunc(procedure.Stages, func(x Stage) bool { return x.Name == stage })
	if i < 0 {
		return nil
	}
	ballot, _ := s.ballot(procedure, i, v.Terms, atProposal) // nil if the rule cannot be used for this text
	return ballot
}

// ForNewPlans returns a copy of the present charter that has the voters, weights and vetoes of a new plan without
// reserved terms. It is for callers that have no [State]. founded is the first charter, and voting is [State.Voting].
func (c *Charter) ForNewPlans(founded *Charter, voting []Procedure, expelled []string) *Charter {
	next := *c
	if voting == nil { // see State.ballot
		voting, next.Capitals = c.Procedures, slices.Clone(c.Capitals)
		for i := range next.Capitals {
			if founder := founded.Capital(next.Capitals[i].ID); founder != nil {
				next.Capitals[i].Weights = founder.Weights
			}
		}
	}
	next.Procedures = cloneProcedures(voting)
	for _, p := range next.Procedures {
		for i := range p.Stages {
			p.Stages[i].Rule = p.Stages[i].Rule.WithoutVetoesOf(expelled)
		}
	}
	return &next
}

// WithoutSeatsOf returns a procedure whose stages are as after expulsions that change the voters.
func (c *Charter) WithoutSeatsOf(p Procedure, expelled []string) Procedure {
	p.Stages = slices.Clone(p.Stages)
	for _, id := range expelled {
		for i := range p.Stages {
			p.Stages[i] = c.stageWithout(p.Stages[i], id)
		}
	}
	return p
}

// CanPassWithout reports whether a plan without reserved terms passes all stages of a procedure if some capitals
// are absent, and all others consent.
func (c *Charter) CanPassWithout(p Procedure, absent []string) bool {
	for i := range p.Stages {
		present := slices.DeleteFunc(slices.Clone(p.Stages[i].Members), func(id string) bool { return slices.Contains(absent, id) })
		ballot, err := c.StageBallot(&p, i, nil)
		if err != nil || !ballot.Wins(ballot.consenting(present)) {
			return false
		}
	}
	return true
}

// WithoutVetoesOf returns the rule as it applies while some capitals are expelled, and so cannot object.
// A list of vetoes stays whole if nothing else would be left in its place.
func (r Rule) WithoutVetoesOf(expelled []string) Rule {
	if rest := r.dropVetoes(expelled); len(expelled) > 0 && !rest.isVoid() {
		return rest
	}
	return r
}

// dropVetoes can return a void rule.
func (r Rule) dropVetoes(ids []string) Rule {
	parts := r.Rules
	r.Rules = nil
	if r.Kind == RuleNoObjectionFrom {
		r.Capitals = slices.DeleteFunc(slices.Clone(r.Capitals), func(id string) bool { return slices.Contains(ids, id) })
	}
	for _, part := range parts {
		if rest := part.dropVetoes(ids); !rest.isVoid() {
			r.Rules = append(r.Rules, rest)
		} else if r.Kind != RuleAll {
			r.Rules = append(r.Rules, part)
		}
	}
	if r.Kind == RuleAll && len(r.Rules) == 1 && len(r.Among) == 0 {
		return r.Rules[0]
	}
	return r
}
