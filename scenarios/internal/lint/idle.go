package lint

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// These warnings are about lines that seem to decide a vote, and never do.

// lintWeights warns once of each weight that no rule adds up.
func (p *Linter) lintWeights(capitals syntax.Value) {
	settled := map[string]bool{}
	note := func(r *terms.Rule) { settled[r.Of] = true }
	for _, proc := range p.Scenario.Charter.Procedures {
		for i := range proc.Stages {
			EachRule(&proc.Stages[i].Rule, note)
		}
	}
	noteBody := func(b *terms.Body) {
		if b != nil {
			EachRule(&b.Rule, note)
		}
	}
	for i := range p.Scenario.Plans {
		d := &p.Scenario.Plans[i].Draft
		noteBody(d.ExtendedBy)
		noteBody(d.VerifiedBy)
		for j := range d.Steps {
			noteBody(d.Steps[j].VerifiedBy)
		}
	}
	for _, c := range p.Scenario.Charter.Capitals {
		for _, w := range c.Weights {
			if !settled[w.Name] {
				settled[w.Name] = true
				p.Doubt(capitals.At(c.ID, "weights", w.Name).AtKey(),
					"no rule uses the weight %s; to count it, add a rule such as {share: 60%%, of: %[1]s}", w.Name)
			}
		}
	}
}

// lintConditionalConsents warns of a yes to one text on the condition that it is another.
func (p *Linter) lintConditionalConsents(steps []syntax.Value) {
	if p.hasOtherAuthors {
		return
	}
	for i := range p.Scenario.Script {
		m := p.Scenario.Script[i].Move
		if m != nil && m.Verb == terms.VerbConsent && m.If != nil && p.needsAmendment(i, *m.If) {
			p.Doubt(steps[i].At("if"), "this consent can never count: its condition requires an amendment, "+
				"and amending a plan resets its consents. Move this step after the amendment, "+
				`or give the capital a policy with "needs"`)
		}
	}
}

// needsAmendment reports whether a condition fails for each text that a step of the script can meet.
func (p *Linter) needsAmendment(step int, c terms.Condition) bool {
	fails := func(part terms.Condition) bool { return p.needsAmendment(step, part) }
	script := p.Scenario.Script
	own := &script[step]
	plan := p.Scenario.Plan(own.Move.Plan)
	if c.Test == nil || plan == nil || c.To != "" && c.To != plan.ID {
		return slices.ContainsFunc(c.All, fails) || len(c.Any) > 0 && syntax.Every(c.Any, fails)
	}
	for i := range script {
		m, at := script[i].Move, script[i].At
		if m == nil || m.Verb != terms.VerbAmend || m.Plan != plan.ID {
			continue
		}
		areTimed := at != nil && own.When == nil && own.Move.Version == 0
		isLater := areTimed && (at.Least() > own.At.Most() || at.Least() == own.At.Most() && i > step)
		changesTerm := SetsTerm(m.Set, c.Test.Term) || slices.Contains(m.Drop, c.Test.Term)
		if !isLater && changesTerm && c.Test.Holds(m.Set) {
			return false
		}
	}
	return !c.Test.Holds(plan.Draft.Terms)
}
