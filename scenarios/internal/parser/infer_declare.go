package parser

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// ErrUndeclared marks an error of [Words] that says how the scenario's file can allow a value.
var ErrUndeclared = errors.New("the scenario does not declare this value")

// undeclaredError is an error that is also [ErrUndeclared].
type undeclaredError struct{ error }

func (undeclaredError) Is(target error) bool { return target == ErrUndeclared }

// replacement is a new value for the key at a path.
type replacement struct {
	Path []string
	YAML string
}

// Declaring returns the changes that declare some terms in the file. The first adds the declaration,
// and the others rewrite the texts that only a file without one can have.
func (x *Inference) Declaring(all []terms.Term) []replacement {
	edits := []replacement{{[]string{"terms"}, spelling.WriteDeclaration(all)}}
	for _, t := range x.texts {
		if long := x.longText(t.Value).YAML(); long != t.YAML() {
			edits = append(edits, replacement{t.keys, long})
		}
	}
	return edits
}

// widen notes that the last problem is a value, or a whole term, that the file could declare.
func (p *Parser) widen(term *terms.Term, v terms.Value) {
	x := p.Inference
	if x == nil {
		p.hintAtDeclaredTerm(*term, v)
		return
	}
	if x.wider == nil {
		x.wider = slices.Clone(p.Scenario.Charter.Terms)
	}
	x.refused = append(x.refused, len(p.Problems)-1)
	i := slices.IndexFunc(x.wider, func(t terms.Term) bool { return t.ID == term.ID })
	if i < 0 {
		x.wider = append(x.wider, *term)
		return
	}
	if t := &x.wider[i]; v.Kind != terms.KindChoice || !x.widenToRange(t, v.Choice) {
		allow(t, v)
	}
}

// widenToRange makes numbers or lengths of the words of a term, if a value such as 10..20 is a range of them.
func (x *Inference) widenToRange(t *terms.Term, written string) bool {
	from, to, isRange := strings.Cut(written, "..")
	own := x.Find(t.ID)
	if !isRange || own == nil {
		return false
	}
	ends := []syntax.Value{own.name.WithText(from, model.Position{}), own.name.WithText(to, model.Position{})}
	if !inferOrdered(t, slices.Concat(own.values, ends)) {
		return false
	}
	t.Options, t.Durations = nil, nil
	return true
}

// widenBy is like widen, if the last problem is a term that no text sets, and v is its value.
func (p *Parser) widenBy(name, v syntax.Value) {
	if len(p.Problems) == 0 || !syntax.IsID(name.Text) || v.Kind != syntax.Scalar {
		return
	}
	if last := p.Problems[len(p.Problems)-1]; last.Pos != name.Pos || last.Meant != "" {
		return
	}
	t, isCompared := terms.Term{ID: name.Text}, isComparison(v.Text)
	if isCompared {
		_, operand := syntax.SplitComparison(v.Text)
		v = v.WithText(operand, v.Pos)
	} else if _, operand, isNegated := spelling.CutComparisonSign(v.Text); isNegated {
		v = v.WithText(operand, v.Pos)
	}
	if !isCompared {
		p.inferKind(&t, []syntax.Value{v}, asValues)
	} else if !inferOrdered(&t, []syntax.Value{v}) {
		return
	}
	p.widen(&t, p.valueOfKind(&t, v))
}

// hintAtDeclaration gives the values that [Parser.widen] has noted one declaration that allows them all.
func (p *Parser) hintAtDeclaration() {
	x := p.Inference
	if x == nil || len(x.refused) == 0 {
		return
	}
	first := &p.Problems[x.refused[0]]
	hint := "terms and values are inferred from the plans and amendments; to allow this value, add to the scenario"
	for i, e := range x.Declaring(x.wider) {
		if i > 0 {
			hint += ", and under " + strings.Join(e.Path[:2], ".")
		}
		hint += ": " + e.Path[len(e.Path)-1] + ": " + e.YAML
	}
	if p.proposesByNameAlone() {
		hint += p.hintToListPlans()
	}
	if first.Hint != "" {
		hint = first.Hint + " Otherwise: " + hint
	}
	first.Hint = message.Printable(hint)
	for _, i := range x.refused[1:] {
		p.Problems[i].Hint = fmt.Sprintf("the declaration suggested for line %d also fixes this", first.Pos.Line)
	}
}

// hintAtDeclaredTerm gives the last problem, in a file that declares its terms, the line that would allow a value.
func (p *Parser) hintAtDeclaredTerm(t terms.Term, v terms.Value) {
	last := &p.Problems[len(p.Problems)-1]
	if !p.hasFile || last.Hint != "" {
		return
	}
	if p.Scenario.Charter.Term(t.ID) == nil {
		line := spelling.WriteDeclaration([]terms.Term{t})
		last.Hint = message.Printable(`to declare it, add this under "terms" in the scenario: ` + line[1:len(line)-1])
		return
	}
	if allow(&t, v); t.Fault(v) == "" {
		const hint = "to declare it, set this under terms.%s in the scenario: %s: %s"
		last.Hint = message.Printable(fmt.Sprintf(hint, t.ID, t.Kind, spelling.WriteAllowedValues(&t)))
	}
}

// allow adds a value to those that a term can have.
func allow(t *terms.Term, v terms.Value) {
	switch v.Kind {
	case terms.KindChoice:
		t.Options = syntax.Union(t.Options, v.Choice)
	case terms.KindQuantity:
		t.Min, t.Max = min(t.Min, v.Quantity), max(t.Max, v.Quantity)
	case terms.KindDuration:
		t.Durations = syntax.Union(t.Durations, v.Duration)
	case terms.KindSet:
		t.Members = syntax.Union(t.Members, v.Set...)
	}
}
