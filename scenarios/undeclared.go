package scenarios

import (
	"fmt"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

// hintAtDeclaredTerm gives the last problem, in a file that declares its terms, the line that would allow a value.
func (p *parser) hintAtDeclaredTerm(t terms.Term, v terms.Value) {
	last := &p.problems[len(p.problems)-1]
	if !p.hasFile || last.Hint != "" {
		return
	}
	if p.scenario.Charter.Term(t.ID) == nil {
		line := declaration([]terms.Term{t})
		last.Hint = printable(`to declare it, add this under "terms" in the scenario: ` + line[1:len(line)-1])
		return
	}
	if allow(&t, v); t.Fault(v) == "" {
		const hint = "to declare it, set this under terms.%s in the scenario: %s: %s"
		last.Hint = printable(fmt.Sprintf(hint, t.ID, t.Kind, allowedValues(&t)))
	}
}

// allow adds a value to those that a term can have.
func allow(t *terms.Term, v terms.Value) {
	switch v.Kind {
	case terms.KindChoice:
		t.Options = union(t.Options, v.Choice)
	case terms.KindQuantity:
		t.Min, t.Max = min(t.Min, v.Quantity), max(t.Max, v.Quantity)
	case terms.KindDuration:
		t.Durations = union(t.Durations, v.Duration)
	case terms.KindSet:
		t.Members = union(t.Members, v.Set...)
	}
}

// BlankDeclaration writes the key "terms" for inferred terms, with placeholders for numbers and lengths.
// All parties read a declaration, so it must suggest no number of a private limit.
func (s *Scenario) BlankDeclaration() string {
	return "terms: " + declarationWith(s.Charter.Terms, func(t *terms.Term) string {
		switch t.Kind {
		case terms.KindQuantity:
			return "LOW..HIGH"
		case terms.KindDuration:
			return strings.TrimSuffix(allowedValues(t), "]") + ", OTHER]"
		}
		return allowedValues(t)
	})
}
