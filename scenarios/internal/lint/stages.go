package lint

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// lintStage warns about one stage of a procedure. The parameter i is the index of the stage, and v
// is the stage as the file has it.
func (p *Linter) lintStage(proc *terms.Procedure, i int, v syntax.Value) {
	s := &proc.Stages[i]
	if x := v.At("window"); s.Window.Nominal() > p.Scenario.Longest() && !p.checksPlanAtHorizon() {
		p.Warn(x, "the window is longer than the run's horizon (%s); use a shorter window or a longer horizon",
			p.Scenario.Longest())
	}
	if x := v.At("name"); slices.Contains(slices.Concat(syntax.AsStrings(terms.Outcomes()), syntax.AsStrings(terms.Statuses())), s.Name) {
		p.Warn(x, "%q is also a plan state, so {plan: ..., is: %s} would be ambiguous; rename the stage", s.Name, s.Name)
	}
	rule := v.At("rule")
	var weights []string
	EachRule(&s.Rule, func(r *terms.Rule) {
		if r.Of != "" && r.Of != terms.Members && r.Of != terms.Cast && r.Of != terms.Present {
			weights = append(weights, r.Of)
		}
	})
	slices.Sort(weights)
	for _, name := range slices.Compact(weights) {
		p.AddWork(rule.Pos, len(s.Members))
		without := slices.DeleteFunc(slices.Clone(s.Members), func(id string) bool {
			return p.Scenario.Charter.Capital(id).Weight(name) != 0
		})
		if len(without) > 0 {
			p.Warn(rule, "these members have no %q weight, so their votes add nothing to the total: %s",
				name, message.JoinWords(without, "and"))
		}
	}
}

// checkAwaitsVetoers reports a stage that does not say when it decides, and can pass before a veto holder has voted.
func (p *Linter) checkAwaitsVetoers(proc *terms.Procedure, i int, v syntax.Value) {
	if proc.Stages[i].Decides != "" {
		return
	}
	if late := p.lateVetoers(proc, i); len(late) > 0 {
		const cure = `to wait for that vote, add "decides: at-close" next to the rule; to pass without it, add "decides: when-won"`
		p.refuseOwnFile(v.At("rule"), cure, "the stage can pass before %s has voted, and a later objection cannot stop it",
			message.JoinWords(late, "or"))
	}
}

// lateVetoers returns the capitals under "no_objection_from" without whose vote stage i can pass.
func (p *Linter) lateVetoers(proc *terms.Procedure, i int) []string {
	var vetoers []string
	EachRule(&proc.Stages[i].Rule, func(r *terms.Rule) {
		if r.Kind == terms.RuleNoObjectionFrom {
			vetoers = append(vetoers, r.Capitals...)
		}
	})
	if vetoers == nil {
		return nil
	}
	ballot, err := p.Scenario.Charter.StageBallot(proc, i, nil)
	if err != nil {
		return nil
	}
	slices.Sort(vetoers)
	return slices.DeleteFunc(slices.Compact(vetoers), func(id string) bool {
		voters := ballot.Voters()
		p.AddWork(model.Position{Line: 1, Column: 1}, len(voters))
		positions := make([]terms.Position, len(voters))
		for j, v := range voters {
			if v.ID != id {
				positions[j] = terms.Consent
			}
		}
		return ballot.Verdict(positions, proc.Stages[i].Silence == terms.SilenceConsent) != terms.Won
	})
}

// checksPlanAtHorizon reports whether the file says with "at" how a plan stands when the run ends. Its author has
// then chosen that end, whatever the windows are.
func (p *Linter) checksPlanAtHorizon() bool {
	return slices.ContainsFunc(p.expectedLeaves(), func(e model.Expectation) bool {
		return e.Outcome != "" && !e.Not && e.At != nil && e.At.Min >= p.Scenario.Longest()
	})
}
