package agenda

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Whole is like [Under], but keeps the script, the policies and the expectations, in the words of a live charter.
func Whole(live *terms.Charter, file *model.Scenario) *model.Scenario {
	if !live.Rules().HasOpenAgenda() {
		return withRulesOf(live, file)
	}
	s := *file
	s.Charter.Edition, s.Charter.Terms = live.Edition, slices.Clone(live.Terms)
	r := rewriter{rewriterOnto(live, file)}
	for _, t := range file.Charter.Terms {
		Meet(&s.Charter, []terms.Setting{{Term: r.RewriteTerm(t.ID)}})
	}
	s.Plans = onto(live, file).Plans
	s.Script = terse.Each(s.Script, r.step)
	s.Expect = terse.Each(s.Expect, r.expectation)
	s.Parties = terse.Each(s.Parties, r.party)
	s.Requirements = terse.Each(s.Requirements, func(x model.Requirement) model.Requirement {
		x.If, x.Then = r.Tests(x.If), r.Tests(x.Then)
		return x
	})
	return &s
}

// rewriter also copies the parts of a scenario.
type rewriter struct{ terms.Rewriter }

func (r rewriter) expectation(e model.Expectation) model.Expectation {
	e.Terms, e.Condition = r.Tests(e.Terms), r.Condition(e.Condition)
	e.All, e.Any = terse.Each(e.All, r.expectation), terse.Each(e.Any, r.expectation)
	return e
}

func (r rewriter) step(s model.Step) model.Step {
	s.When = r.Condition(s.When)
	if s.Move != nil {
		s.Move = r.Move(*s.Move)
	}
	if s.Others != nil {
		s.Others = r.Move(*s.Others)
	}
	if s.Trigger != nil {
		s.Trigger = new(r.expectation(*s.Trigger))
	}
	return s
}

func (r rewriter) party(p model.Party) model.Party {
	p.Scores = terse.Each(p.Scores, func(x model.Score) model.Score {
		return model.Score{Term: r.RewriteTerm(x.Term), Test: r.Test(x.Test), Points: x.Points}
	})
	if p.Policy != nil {
		p.Policy = new(r.policy(*p.Policy))
	}
	return p
}

func (r rewriter) policy(p model.Policy) model.Policy {
	for _, limits := range []*[][]terms.Test{&p.RedLines, &p.Needs, &p.Accepts, &p.Unsure.RedLines, &p.Unsure.Needs} {
		*limits = terse.Each(*limits, r.Tests)
	}
	p.Unsure.Scores = terse.Each(p.Unsure.Scores, r.RewriteTerm)
	p.Joins = terse.Each(p.Joins, func(j model.Join) model.Join {
		if j.Value != nil {
			j.Value = new(r.RewriteValue(j.Term, *j.Value))
		}
		j.Term, j.Requires = r.RewriteTerm(j.Term), r.Conditions(j.Requires)
		return j
	})
	return p
}
