// Package agreed lists the terms that are in force. It knows only plans and their agreements: nothing of nodes,
// scenarios or wording.
// This package serves the parley command. To read a record, use [github.com/parley-sim/parley/node/api].
package agreed

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

// Row is the value that one agreement gives a term.
type Row struct {
	Term    string
	Value   terms.Value
	Plan    string
	Version int
	Index   uint64 // of the entry that adopted the plan; 0 if it is not known

	Until terms.Instant     // see [terms.Agreement]
	While []terms.Condition // likewise
}

// IndexOf returns the index of the log entry that adopted a plan, or 0.
type IndexOf func(*terms.PlanView) uint64

// IsInForce is a test for [InOrder].
func IsInForce(a *terms.Agreement) bool { return a.Status == terms.InForce }

// Rows returns the terms in force by name, and then in the order of adoption.
func Rows(charter *terms.Charter, plans []terms.PlanView, indexOf IndexOf) (rows []Row) {
	for _, v := range InOrder(plans, indexOf, IsInForce) {
		for _, s := range v.Terms {
			rows = append(rows, Row{s.Term, s.Value, v.ID, v.Version, indexOf(v), v.Agreement.Until, v.Agreement.While})
		}
	}
	if len(rows) > 1 {
		byTerm := TermOrder(charter)
		slices.SortStableFunc(rows, func(a, b Row) int { return byTerm(a.Term, b.Term) })
	}
	return rows
}

// InOrder returns the plans whose agreements pass a test, in the order of adoption.
func InOrder(plans []terms.PlanView, indexOf IndexOf, test func(*terms.Agreement) bool) (agreed []*terms.PlanView) {
	for i := range plans {
		if a := plans[i].Agreement; a != nil && test(a) {
			agreed = append(agreed, &plans[i])
		}
	}
	slices.SortStableFunc(agreed, func(a, b *terms.PlanView) int {
		return cmp.Or(cmp.Compare(a.DecidedAt, b.DecidedAt), cmp.Compare(indexOf(a), indexOf(b)))
	})
	return agreed
}

// TermOrder compares terms by name. The order of the charter would not do: a cluster with an open agenda
// learns its terms from the proposals, and a simulation of the same file has them from the start.
func TermOrder(charter *terms.Charter) func(a, b string) int {
	titles := map[string]string{}
	for i := range charter.Terms {
		if t := &charter.Terms[i]; t.Title != "" {
			titles[t.ID] = t.Title
		}
	}
	name := func(id string) string { return strings.ToLower(cmp.Or(titles[id], id)) }
	return func(a, b string) int { return cmp.Or(cmp.Compare(name(a), name(b)), cmp.Compare(a, b)) }
}

// JSONRow is a [Row] for programs.
type JSONRow struct {
	Term    string            `json:"term"`
	Value   any               `json:"value"` // see FileValue
	Plan    string            `json:"plan"`
	Version int               `json:"version"`
	Index   uint64            `json:"index,omitempty"`
	Until   *terms.Instant    `json:"until"` // null if no date ends the agreement
	While   []terms.Condition `json:"while,omitempty"`
}

// JSON returns rows for encoding/json. The list is never nil.
func JSON(rows []Row) []JSONRow {
	all := []JSONRow{}
	for _, r := range rows {
		row := JSONRow{r.Term, FileValue(r.Value), r.Plan, r.Version, r.Index, nil, r.While}
		if r.Until != 0 {
			row.Until = &r.Until
		}
		all = append(all, row)
	}
	return all
}

// FileValue returns a value for JSON, written as in a scenario file: true, 10000, "30d", ["kyiv"]
// or "un".
func FileValue(v terms.Value) any {
	switch v.Kind {
	case terms.KindFlag:
		return v.Flag
	case terms.KindQuantity:
		return float64(v.Quantity) / float64(terms.One)
	case terms.KindDuration:
		return v.Duration.String()
	case terms.KindSet:
		return append([]string{}, v.Set...)
	}
	return v.Choice
}
