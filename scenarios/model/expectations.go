package model

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
)

// Tally says how many capitals have given each answer in a vote. A nil number stands for any.
type Tally struct{ Consent, Object, Abstain, Absent *int }

// Fits reports whether a vote has these numbers.
func (t *Tally) Fits(vote *terms.Tally) bool {
	fits := func(n *int, capitals []string) bool { return n == nil || *n == len(capitals) }
	return fits(t.Consent, vote.Consent) && fits(t.Object, vote.Object) && fits(t.Abstain, vote.Abstain) && fits(t.Absent, vote.Absent)
}

// String writes the numbers: "13 for, 1 against and 1 abstaining". A nil tally is "".
func (t *Tally) String() string {
	if t == nil {
		return ""
	}
	var parts []string
	add := func(n *int, answer string) {
		if n != nil {
			parts = append(parts, fmt.Sprint(*n, " ", answer))
		}
	}
	add(t.Consent, "for")
	add(t.Object, "against")
	add(t.Abstain, "abstaining")
	add(t.Absent, "absent")
	return message.JoinWords(parts, "and")
}

// Failed is no outcome of a plan. An [Expectation] has it for vetoed, rejected, lapsed or withdrawn.
const Failed terms.Outcome = "failed"

// Allows reports whether the plan of the expectation may have this outcome.
func (e *Expectation) Allows(outcome terms.Outcome) bool {
	if e.Outcome == Failed {
		return slices.Contains(FailedOutcomes, outcome)
	}
	return e.Outcome == "" || e.Outcome == outcome
}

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
	return isOfLeader || e.Raft != nil || len(e.Nodes) > 0
}

// FailedOutcomes has the outcomes for which the word "failed" stands.
var FailedOutcomes = []terms.Outcome{terms.Vetoed, terms.Rejected, terms.Lapsed, terms.Withdrawn}
