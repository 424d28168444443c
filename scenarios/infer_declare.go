package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

// ErrUndeclared marks an error of [Words] that says how the scenario's file can allow a value.
var ErrUndeclared = errors.New("the scenario does not declare this value")

// undeclaredError is an error that is also [ErrUndeclared].
type undeclaredError struct{ error }

func (undeclaredError) Is(target error) bool { return target == ErrUndeclared }

// declaration writes inferred terms as the value of the key "terms".
func declaration(all []terms.Term) string { return declarationWith(all, allowedValues) }

func declarationWith(all []terms.Term, values func(*terms.Term) string) string {
	var entries []string
	for i := range all {
		t := &all[i]
		keys := string(cmp.Or(t.Kind, terms.KindFlag)) + ": " + values(t)
		if t.Unit != "" {
			keys += ", unit: " + WriteText(t.Unit)
		}
		if t.Title != "" {
			keys += ", title: " + WriteText(t.Title)
		}
		entries = append(entries, WriteText(t.ID)+": {"+keys+"}")
	}
	return "{" + strings.Join(entries, ", ") + "}"
}

func allowedValues(t *terms.Term) string {
	switch t.Kind {
	case terms.KindChoice:
		return writeList(t.Options, WriteText)
	case terms.KindQuantity:
		return WriteNumber(t.Min) + ".." + WriteNumber(t.Max)
	case terms.KindDuration:
		if len(t.Durations) == 0 {
			return anything
		}
		return writeList(t.Durations, func(d terms.Duration) string { return WriteValue(terms.Span(d)) })
	case terms.KindSet:
		return writeList(t.Members, WriteText)
	}
	return "true"
}

// declaring returns the edits that declare some terms in the file. The first adds the declaration,
// and the others rewrite the texts that only a file without one can have.
func (x *inference) declaring(all []terms.Term) []Edit {
	edits := []Edit{{Path: []string{"terms"}, Values: []string{declaration(all)}}}
	for _, t := range x.texts {
		if long := x.longText(t.value).yaml(); long != t.yaml() {
			edits = append(edits, Edit{Path: t.keys, Values: []string{long}, KeepComments: true, Alone: true})
		}
	}
	return edits
}

// widen notes that the last problem is a value, or a whole term, that the file could declare.
func (p *parser) widen(term *terms.Term, v terms.Value) {
	x := p.inference
	if x == nil {
		p.hintAtDeclaredTerm(*term, v)
		return
	}
	if x.wider == nil {
		x.wider = slices.Clone(p.scenario.Charter.Terms)
	}
	x.refused = append(x.refused, len(p.problems)-1)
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
func (x *inference) widenToRange(t *terms.Term, written string) bool {
	from, to, isRange := strings.Cut(written, "..")
	own := x.find(t.ID)
	if !isRange || own == nil {
		return false
	}
	ends := []value{own.name.withText(from, Position{}), own.name.withText(to, Position{})}
	if !inferOrdered(t, slices.Concat(own.values, ends)) {
		return false
	}
	t.Options, t.Durations = nil, nil
	return true
}

// widenBy is like widen, if the last problem is a term that no text sets, and v is its value.
func (p *parser) widenBy(name, v value) {
	if len(p.problems) == 0 || !isID(name.text) || v.kind != scalar {
		return
	}
	if last := p.problems[len(p.problems)-1]; last.Pos != name.pos || last.Meant != "" {
		return
	}
	t, isCompared := terms.Term{ID: name.text}, isComparison(v.text)
	if isCompared {
		_, operand := SplitComparison(v.text)
		v = v.withText(operand, v.pos)
	} else if _, operand, isNegated := cutSign(v.text); isNegated {
		v = v.withText(operand, v.pos)
	}
	if !isCompared {
		p.inferKind(&t, []value{v}, asValues)
	} else if !inferOrdered(&t, []value{v}) {
		return
	}
	p.widen(&t, p.valueOfKind(&t, v))
}

// hintAtDeclaration gives the values that [parser.widen] has noted one declaration that allows them all.
func (p *parser) hintAtDeclaration() {
	x := p.inference
	if x == nil || len(x.refused) == 0 {
		return
	}
	first := &p.problems[x.refused[0]]
	hint := "terms and values are inferred from the plans and amendments; to allow this value, add to the scenario"
	for i, e := range x.declaring(x.wider) {
		if i > 0 {
			hint += ", and under " + strings.Join(e.Path[:2], ".")
		}
		hint += ": " + e.Path[len(e.Path)-1] + ": " + e.Values[0]
	}
	if first.Hint != "" {
		hint = first.Hint + " Otherwise: " + hint
	}
	first.Hint = printable(hint)
	for _, i := range x.refused[1:] {
		p.problems[i].Hint = fmt.Sprintf("the declaration suggested for line %d also fixes this", first.Pos.Line)
	}
}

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
