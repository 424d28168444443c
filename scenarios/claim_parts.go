package scenarios

import (
	"cmp"
	"strings"
)

// Parts returns All or Any.
func (e *Expectation) Parts() []Expectation {
	if len(e.Any) > 0 {
		return e.Any
	}
	return e.All
}

// Leaves returns the parts that have no parts, or the expectation itself. Each has the time, the nodes and
// the negations of what contains it. It returns nil for nil.
func (e *Expectation) Leaves() (all []Expectation) {
	if e == nil {
		return nil
	}
	if len(e.Parts()) == 0 {
		return []Expectation{*e}
	}
	for _, part := range e.Parts() {
		part.At, part.Not = cmp.Or(e.At, part.At), part.Not != e.Not
		if len(e.Nodes) > 0 {
			part.Nodes = e.Nodes
		}
		all = append(all, part.Leaves()...)
	}
	return all
}

// AboutNodes reports whether the record alone cannot decide the expectation. It is false for nil.
func (e *Expectation) AboutNodes() bool {
	if e == nil {
		return false
	}
	for i := range e.Parts() {
		if e.Parts()[i].AboutNodes() {
			return true
		}
	}
	isOfLeader := e.Leader != "" || e.NoLeader || e.Elections != nil
	return isOfLeader || len(e.Nodes) > 0
}

func (e *Expectation) lineOfParts() string {
	texts := namesOf(e.Parts(), func(x *Expectation) string {
		if x.Not {
			return "(" + x.Text + ")"
		}
		return x.Text
	})
	switch {
	case len(e.Nodes) > 0:
		nodes := namesOf(e.Nodes, func(id *string) string { return *id + "'s node" })
		return texts[0] + " on " + joinWords(nodes, "and")
	case len(e.Any) > 0:
		return "(" + strings.Join(texts, " or ") + ")"
	}
	return "(" + strings.Join(texts, " and ") + ")"
}
