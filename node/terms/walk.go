package terms

import "slices"

// Conditions lists the conditions of a draft: those of its start, of its lifetimes and of its steps.
// It does not list their parts: see [Condition.Walk].
func (d *Draft) Conditions() []Condition {
	all := slices.Clone(d.Requires)
	for _, l := range d.LongestOf {
		if l.While != nil {
			all = append(all, *l.While)
		}
	}
	for i := range d.Steps {
		all = append(all, d.Steps[i].Requires...)
	}
	return all
}

// Plans lists the ids of the plans that a draft names, with repetitions. For planOfStep, see [PlansIn].
func (d *Draft) Plans(planOfStep func(step string) string) []string {
	return slices.Concat(PlansIn(planOfStep, d.Conditions()...), d.Replaces, d.RivalOf)
}

// Walk calls visit with a condition, and then with its parts at every depth.
func (c *Condition) Walk(visit func(*Condition)) {
	visit(c)
	for i := range c.All {
		c.All[i].Walk(visit)
	}
	for i := range c.Any {
		c.Any[i].Walk(visit)
	}
}

// PlansIn lists the ids of the plans that some conditions name, with repetitions. A condition on a step
// names the plan that planOfStep returns, or none if planOfStep is nil.
func PlansIn(planOfStep func(step string) string, conditions ...Condition) (ids []string) {
	for i := range conditions {
		conditions[i].Walk(func(c *Condition) {
			ids = append(ids, c.Plan, c.To, c.Violated)
			if c.Step != "" && planOfStep != nil {
				ids = append(ids, planOfStep(c.Step))
			}
		})
	}
	return slices.DeleteFunc(ids, func(id string) bool { return id == "" })
}

// Rewriter copies moves, drafts and their parts with other names and values. A function that is nil
// changes nothing, and an empty id stays empty.
type Rewriter struct {
	Term  func(id string) string
	Plan  func(id string) string
	Value func(term string, v Value) Value // it gets the old id of the term
	Visit func(c *Condition)               // it gets the copy of each condition, after its parts, and can change it
}

// RewriteTerm returns the new id of a term.
func (r Rewriter) RewriteTerm(id string) string { return renamed(id, r.Term) }

func (r Rewriter) plan(id string) string { return renamed(id, r.Plan) }

func renamed(id string, rename func(string) string) string {
	if id == "" || rename == nil {
		return id
	}
	return rename(id)
}

// RewriteValue returns the new value of a term, which is given by its old id.
func (r Rewriter) RewriteValue(term string, v Value) Value {
	if r.Value == nil {
		return v
	}
	return r.Value(term, v)
}

// Text copies the settings of a text, in their order.
func (r Rewriter) Text(text []Setting) []Setting {
	return copied(text, func(s Setting) Setting {
		return Setting{Term: r.RewriteTerm(s.Term), Value: r.RewriteValue(s.Term, s.Value)}
	})
}

// Test copies a test.
func (r Rewriter) Test(t Test) Test {
	t.Values = copied(t.Values, func(v Value) Value { return r.RewriteValue(t.Term, v) })
	t.Term = r.RewriteTerm(t.Term)
	return t
}

// Tests copies tests.
func (r Rewriter) Tests(all []Test) []Test { return copied(all, r.Test) }

// Conditions copies conditions.
func (r Rewriter) Conditions(all []Condition) []Condition {
	return copied(all, func(c Condition) Condition { return *r.Condition(&c) })
}

// Condition copies a condition, which can be nil.
func (r Rewriter) Condition(old *Condition) *Condition {
	if old == nil {
		return nil
	}
	c := *old
	c.All, c.Any = r.Conditions(c.All), r.Conditions(c.Any)
	c.Plan, c.To, c.Violated = r.plan(c.Plan), r.plan(c.To), r.plan(c.Violated)
	c.Pledged = r.RewriteTerm(c.Pledged)
	if c.Test != nil {
		c.Test = new(r.Test(*c.Test))
	}
	if r.Visit != nil {
		r.Visit(&c)
	}
	return &c
}

// Draft copies a draft.
func (r Rewriter) Draft(d Draft) Draft {
	d.Terms, d.Requires, d.LastsTerm = r.Text(d.Terms), r.Conditions(d.Requires), r.RewriteTerm(d.LastsTerm)
	d.LongestOf = copied(d.LongestOf, func(l Lifetime) Lifetime {
		l.Term, l.While = r.RewriteTerm(l.Term), r.Condition(l.While)
		return l
	})
	d.Steps = copied(d.Steps, func(s Step) Step {
		s.AfterTerm, s.WithinTerm, s.Requires = r.RewriteTerm(s.AfterTerm), r.RewriteTerm(s.WithinTerm), r.Conditions(s.Requires)
		return s
	})
	d.Replaces, d.RivalOf = copied(d.Replaces, r.plan), copied(d.RivalOf, r.plan)
	return d
}

// Move copies a move. It does not rewrite a charter.
func (r Rewriter) Move(m Move) *Move {
	m.Plan = r.plan(m.Plan)
	if m.Draft != nil {
		m.Draft = new(r.Draft(*m.Draft))
	}
	if m.Value != nil {
		m.Value = new(r.RewriteValue(m.Term, *m.Value))
	}
	m.Set, m.Term, m.If = r.Text(m.Set), r.RewriteTerm(m.Term), r.Condition(m.If)
	m.Drop, m.Citing, m.Of = copied(m.Drop, r.RewriteTerm), copied(m.Citing, r.RewriteTerm), copied(m.Of, r.RewriteTerm)
	return &m
}

// copied returns a copy of a list with each item rewritten. Nil stays nil.
func copied[T any](all []T, rewrite func(T) T) []T {
	all = slices.Clone(all)
	for i, x := range all {
		all[i] = rewrite(x)
	}
	return all
}
