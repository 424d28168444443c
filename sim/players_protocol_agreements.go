package sim

import (
	"strconv"

	"github.com/parley-sim/parley/node/agreed"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// This file has what a program is told of how long a plan lasts, and of its agreement.

// viewAgreement is the agreement of an adopted plan. Its keys are those of the JSON report.
type viewAgreement struct {
	Status terms.Status   `json:"status"`
	Since  *terms.Instant `json:"since"` // when it came into force; null if it has not
	Until  *terms.Instant `json:"until"` // when it has ended or can end; null if no such date is known
}

// agreementFor converts an agreement, which can be nil, for a view.
func agreementFor(a *terms.Agreement) *viewAgreement {
	if a == nil {
		return nil
	}
	v := &viewAgreement{Status: a.Status}
	if a.Since != 0 {
		v.Since = &a.Since
	}
	if a.Until != 0 {
		v.Until = &a.Until
	}
	return v
}

// lastsFor returns the key "lasts" of a plan for JSON: nil, one lifetime, or a list of several.
func lastsFor(d *terms.Draft, zone terms.Zone) any {
	var all []any
	for _, l := range d.Lifetimes() {
		all = append(all, fileLifetime(l, zone))
	}
	switch len(all) {
	case 0:
		return nil
	case 1:
		return all[0]
	}
	return all
}

func fileLifetime(l terms.Lifetime, zone terms.Zone) any {
	switch {
	case l.While != nil:
		return conditionFor(*l.While)
	case l.Term != "":
		return l.Term
	case l.For.At != 0:
		return zone.Format(l.For.At)
	}
	return scenarios.WriteValue(terms.Span(l.For.After))
}

// fileCondition is a condition with the keys of a scenario file. Most are those of the record;
// the fields here replace the others.
type fileCondition struct {
	terms.Condition
	All          []fileCondition `json:"all,omitempty"`
	Any          []fileCondition `json:"any,omitempty"`
	TotalAtLeast float64         `json:"total_at_least,omitempty"`
	Term         map[string]any  `json:"term,omitempty"` // in place of Test
	In           string          `json:"in,omitempty"`   // with Term, in place of To
}

func conditionFor(c terms.Condition) fileCondition {
	f := fileCondition{Condition: c, TotalAtLeast: numberOf(c.TotalAtLeast)}
	for _, part := range c.All {
		f.All = append(f.All, conditionFor(part))
	}
	for _, part := range c.Any {
		f.Any = append(f.Any, conditionFor(part))
	}
	if c.Test != nil {
		f.Term, f.In = map[string]any{c.Test.Term: fileTest(c.Test)}, c.To
		f.Test, f.To = nil, ""
	}
	return f
}

// fileTest returns what a file has after the term of a test: ["un"], ">= 30d" or {"set": true}.
func fileTest(t *terms.Test) any {
	switch t.Op {
	case terms.OpSet, terms.OpUnset:
		return map[string]bool{"set": t.Op == terms.OpSet}
	case terms.OpIn:
		var values []any
		for _, v := range t.Values {
			values = append(values, agreed.FileValue(v))
		}
		return values
	}
	comparison, _ := strconv.Unquote(scenarios.WriteTest(*t)) // WriteTest quotes every comparison
	return comparison
}
