package lint

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// lintExpectations warns about expectations that the rules of their plans can never meet. Each
// warning has the position of its expectation, so that a report can show it below the failure.
func (p *Linter) lintExpectations(values []syntax.Value) {
	for i := range p.Scenario.Expect {
		p.lintClaim(&p.Scenario.Expect[i], values[i])
	}
}

// lintClaim warns about a part of the expectation v. Of alternatives, it warns only if none can be met.
func (p *Linter) lintClaim(e *model.Expectation, v syntax.Value) {
	if e.Not {
		return
	}
	for i := range e.All {
		p.lintClaim(&e.All[i], v)
	}
	before := len(p.Warnings)
	for i := range e.Any {
		soFar := len(p.Warnings)
		p.lintClaim(&e.Any[i], v)
		if len(p.Warnings) == soFar {
			p.Warnings = p.Warnings[:before]
			break
		}
	}
	if plan := p.Scenario.Plan(e.Plan); plan != nil {
		p.lintOutcome(e, p.Scenario.Charter.Procedure(plan.Draft.Procedure), v)
		p.lintBlockers(e, plan, v)
	}
	isSuccessor := func(x model.Plan) bool { return slices.Contains(x.Draft.Replaces, e.Plan) }
	if e.Replaced && !slices.ContainsFunc(p.Scenario.Plans, isSuccessor) {
		p.Warn(v, `%s can never be replaced; add "replaces: %[1]s" to a later plan`, e.Plan)
	}
}

func (p *Linter) expectedLeaves() []model.Expectation {
	return (&model.Expectation{All: p.Scenario.Expect}).Leaves()
}

// lintOutcome warns if no vote under a procedure ends with the expected outcome.
func (p *Linter) lintOutcome(e *model.Expectation, proc *terms.Procedure, v syntax.Value) {
	switch e.Outcome {
	case terms.Vetoed:
		if !p.canEndVetoed(proc, e.Pos) && !p.givesVeto(proc, e.Pos) {
			p.Warn(v, "%s can never end as vetoed because its rule grants no veto. "+
				`Use "outcome: failed" for any lost vote, or add "veto: [CAPITAL]" next to the rule`, e.Plan)
		}
	case terms.Rejected, terms.Lapsed:
		if p.hasOnlyVetoes(proc) {
			p.Warn(v, `%s can never end as %s: its rule has only "no_objection_from", so it is either adopted or vetoed. `+
				`Use "outcome: vetoed", or add a required number of consents to the rule`, e.Plan, e.Outcome)
		}
	}
}

// canEndVetoed reports whether some stage can fail at a no_objection_from alone. In doubt it is true.
func (p *Linter) canEndVetoed(proc *terms.Procedure, at model.Position) bool {
	for i := range proc.Stages {
		var vetoers []string
		alternatives := false
		EachRule(&proc.Stages[i].Rule, func(r *terms.Rule) {
			if r.Kind == terms.RuleNoObjectionFrom {
				vetoers = append(vetoers, r.Capitals...)
			}
			alternatives = alternatives || r.Kind == terms.RuleAny
		})
		if len(vetoers) == 0 {
			continue
		}
		// Without "any", the best case for a veto is that all others consent.
		ballot, err := p.Scenario.Charter.StageBallot(proc, i, nil)
		if err != nil || alternatives {
			return true
		}
		voters := ballot.Voters()
		for j, voter := range voters {
			if !slices.Contains(vetoers, voter.ID) {
				continue
			}
			p.AddWork(at, len(voters))
			positions := slices.Repeat([]terms.Position{terms.Consent}, len(voters))
			positions[j] = terms.Object
			if ballot.OutcomeAtClose(positions) == terms.Vetoed {
				return true
			}
		}
	}
	return false
}

// hasOnlyVetoes reports whether a procedure needs nobody's consent, and counts nothing.
func (p *Linter) hasOnlyVetoes(proc *terms.Procedure) bool {
	only := len(p.reservers()) == 0
	for i := range proc.Stages {
		EachRule(&proc.Stages[i].Rule, func(r *terms.Rule) {
			only = only && (r.Kind == terms.RuleNoObjectionFrom || r.Kind == terms.RuleAll || r.Kind == terms.RuleAny)
		})
	}
	return only
}

// lintBlockers warns if a capital is expected to block a plan about which it is never asked.
func (p *Linter) lintBlockers(e *model.Expectation, plan *model.Plan, v syntax.Value) {
	if len(e.BlockedBy) == 0 {
		return
	}
	asked := slices.Concat(p.askedCapitals(plan), p.reservers())
	p.AddWork(e.Pos, len(asked)*len(e.BlockedBy))
	outside := slices.DeleteFunc(slices.Clone(e.BlockedBy), func(id string) bool { return slices.Contains(asked, id) })
	if len(outside) > 0 {
		p.Warn(v, `%s can never be blocked by a capital that does not vote on it; `+
			`remove %s from "blocked_by", or update a stage's "members"`,
			plan.ID, message.JoinWords(outside, "and"))
	}
}

// reservers lists the capitals to which any term is reserved. An amendment can give them a vote on any plan.
func (p *Linter) reservers() (all []string) {
	for i := range p.Scenario.Charter.Terms {
		all = append(all, p.Scenario.Charter.Terms[i].ReservedTo...)
	}
	return all
}
