package scenarios

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// These warnings are about lines that seem to decide a vote, and never do.

// lintWeights warns once of each weight that no rule adds up.
func (p *linter) lintWeights(capitals value) {
	settled := map[string]bool{}
	note := func(r *terms.Rule) { settled[r.Of] = true }
	for _, proc := range p.scenario.Charter.Procedures {
		for i := range proc.Stages {
			eachRule(&proc.Stages[i].Rule, note)
		}
	}
	noteBody := func(b *terms.Body) {
		if b != nil {
			eachRule(&b.Rule, note)
		}
	}
	for i := range p.scenario.Plans {
		d := &p.scenario.Plans[i].Draft
		noteBody(d.ExtendedBy)
		noteBody(d.VerifiedBy)
		for j := range d.Steps {
			noteBody(d.Steps[j].VerifiedBy)
		}
	}
	for _, c := range p.scenario.Charter.Capitals {
		for _, w := range c.Weights {
			if !settled[w.Name] {
				settled[w.Name] = true
				p.doubt(capitals.at(c.ID, "weights", w.Name).atKey(),
					"no rule uses the weight %s; to count it, add a rule such as {share: 60%%, of: %[1]s}", w.Name)
			}
		}
	}
}

// lintConditionalConsents warns of a yes to one text on the condition that it is another.
func (p *linter) lintConditionalConsents(steps []value) {
	if p.hasProgram() || p.scenario.Bargains() { // they write texts that the file does not have
		return
	}
	for i := range p.scenario.Script {
		m := p.scenario.Script[i].Move
		if m != nil && m.Verb == terms.VerbConsent && m.If != nil && p.needsAmendment(i, *m.If) {
			p.doubt(steps[i].at("if"), "this consent can never count: its condition requires an amendment, "+
				"and amending a plan resets its consents. Move this step after the amendment, "+
				`or give the capital a policy with "needs"`)
		}
	}
}

// needsAmendment reports whether a condition fails for each text that a step of the script can meet.
func (p *linter) needsAmendment(step int, c terms.Condition) bool {
	fails := func(part terms.Condition) bool { return p.needsAmendment(step, part) }
	script := p.scenario.Script
	own := &script[step]
	plan := p.scenario.Plan(own.Move.Plan)
	if c.Test == nil || plan == nil || c.To != "" && c.To != plan.ID {
		return slices.ContainsFunc(c.All, fails) || len(c.Any) > 0 && every(c.Any, fails)
	}
	for i := range script {
		m, at := script[i].Move, script[i].At
		if m == nil || m.Verb != terms.VerbAmend || m.Plan != plan.ID {
			continue
		}
		areTimed := at != nil && own.When == nil && own.Move.Version == 0
		isLater := areTimed && (at.Min > own.At.Max || at.Min == own.At.Max && i > step)
		changesTerm := sets(m.Set, c.Test.Term) || slices.Contains(m.Drop, c.Test.Term)
		if !isLater && changesTerm && c.Test.Holds(m.Set) {
			return false
		}
	}
	return !c.Test.Holds(plan.Draft.Terms)
}
