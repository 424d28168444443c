package model

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// A group means its current members. The parser puts all capitals of a group in its place, and notes under IfMember
// those that are named in no other way. A run then leaves out the ones that are no members.

// Outsiders are the capitals that a group leaves out at some moment.
type Outsiders []string

// OutsidersAmong returns those of some capitals that are no members in a state.
func OutsidersAmong(ifMember []string, s *terms.State) Outsiders {
	return slices.DeleteFunc(slices.Clone(ifMember), s.IsMember)
}

func (o Outsiders) has(id string) bool { return slices.Contains(o, id) }

// List returns a list without the outsiders. It never returns an empty one, which would mean something else.
func (o Outsiders) List(ids []string) []string {
	if len(o) == 0 {
		return ids
	}
	if rest := slices.DeleteFunc(slices.Clone(ids), o.has); len(rest) > 0 {
		return rest
	}
	return ids
}

// Condition returns a condition without the outsiders. It can be nil.
func (o Outsiders) Condition(c *terms.Condition) *terms.Condition {
	if len(o) == 0 {
		return c
	}
	return o.rewriter().Condition(c)
}

func (o Outsiders) rewriter() terms.Rewriter {
	return terms.Rewriter{Visit: func(c *terms.Condition) {
		c.Consented, c.By, c.Bound = o.List(c.Consented), o.List(c.By), o.List(c.Bound)
	}}
}

// Draft returns a draft in whose conditions, obligations and bodies the outsiders have no part.
func (o Outsiders) Draft(old terms.Draft) terms.Draft {
	if len(o) == 0 {
		return old
	}
	d := o.rewriter().Draft(old)
	d.ExtendedBy, d.VerifiedBy = o.body(d.ExtendedBy), o.body(d.VerifiedBy)
	d.Steps = slices.DeleteFunc(d.Steps, func(s terms.Step) bool {
		return o.has(s.By) && slices.ContainsFunc(old.Steps, func(x terms.Step) bool { return x.ID == s.ID && !o.has(x.By) })
	})
	for i := range d.Steps {
		d.Steps[i].VerifiedBy = o.body(d.Steps[i].VerifiedBy)
	}
	return d
}

func (o Outsiders) body(old *terms.Body) *terms.Body {
	if old == nil {
		return nil
	}
	b := *old
	b.Members, b.Rule = o.List(b.Members), o.rule(b.Rule)
	return &b
}

func (o Outsiders) rule(r terms.Rule) terms.Rule {
	r.Capitals, r.Among, r.Rules = o.List(r.Capitals), o.List(r.Among), slices.Clone(r.Rules)
	for i := range r.Rules {
		r.Rules[i] = o.rule(r.Rules[i])
	}
	return r
}

// Expectation returns an expectation without the outsiders in its own lists, except By. It shares its parts with e.
func (o Outsiders) Expectation(e *Expectation) *Expectation {
	if len(o) == 0 {
		return e
	}
	x := *e
	x.Nodes, x.BlockedBy, x.Condition = o.List(x.Nodes), o.List(x.BlockedBy), o.Condition(x.Condition)
	if e.Raft != nil {
		x.Raft = new(*e.Raft)
		x.Raft.Among = o.List(x.Raft.Among)
	}
	return &x
}
