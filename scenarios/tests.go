package scenarios

import (
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// comparisons are the signs with which the test of a term can begin, as in {troops: ">= 5000"}. The
// sign ">=" must come before ">", because each text that begins with ">=" also begins with ">".
var comparisons = []struct {
	sign string
	op   terms.Op
}{
	{">=", terms.OpAtLeast}, {"<=", terms.OpAtMost}, {"!=", terms.OpNot}, {">", terms.OpMore}, {"<", terms.OpLess},
	{"≥", terms.OpAtLeast}, {"≤", terms.OpAtMost}, {"≠", terms.OpNot},
}

// cutSign splits a text that begins with one of the comparisons.
func cutSign(text string) (op terms.Op, operand string, found bool) {
	for _, c := range comparisons {
		if operand, found := strings.CutPrefix(strings.TrimLeft(text, curly), c.sign); found {
			return c.op, strings.TrimSpace(operand), true
		}
	}
	return terms.OpIn, text, false
}

// test reads a test of a term: a value, a list of allowed values, or a comparison such as ">= 30d".
// The test {set: true} holds if the plan sets the term, and {set: false} if it does not.
func (p *parser) test(t *terms.Term, v value) terms.Test {
	q := terms.Test{Term: t.ID, Op: terms.OpIn}
	if v.kind == mapping {
		p.checkMapping(v, "this mapping", keysOf["isSet"])
		if q.Op = terms.OpUnset; p.bool(p.need(v, "set", "true if the plan must set the term, or false if it must not")) {
			q.Op = terms.OpSet
		}
		return q
	}
	t = p.usedAs(t, p.useInTest(t, v))
	written := v
	if op, operand, found := cutSign(v.text); found {
		q.Op, v = op, v.withText(operand, v.pos)
	}
	if ordered := t.Kind == terms.KindQuantity || t.Kind == terms.KindDuration; ordered && written.kind == scalar {
		op, operand := spelling.Comparison(written.text) // also in words, which for a choice could be an option
		q.Op, v = op, v.withText(operand, v.pos)
		p.checkRedLineWords(t, written, op, operand)
	}
	if q.Op != terms.OpIn && q.Op != terms.OpNot {
		return p.comparison(t, v, q)
	}
	values := []value{v}
	if v.kind == list && (t.Kind != terms.KindSet || len(v.entries) == 0 || v.entries[0].value.kind == list) {
		if values = v.asList(); len(values) == 0 {
			p.reject(v, "expected at least one value")
		}
	}
	for _, x := range values {
		q.Values = append(q.Values, p.termValue(t, x))
		p.warnOfList(t, x, q.Values[len(q.Values)-1])
	}
	return q
}

// comparison reads the value of a test, such as 30d in ">= 30d", and returns q with this value. The
// term need not allow the value: the test also makes sense for a term that can only be 7d or 60d.
func (p *parser) comparison(t *terms.Term, v value, q terms.Test) terms.Test {
	if t.Kind != terms.KindQuantity && t.Kind != terms.KindDuration && t.Kind != "" {
		p.reject(v, "term %q is a %s and cannot be compared with < or >; remove the operator", t.ID, t.Kind)
	}
	unbounded := *t // so that 12.000 has two meanings, whatever the range
	unbounded.Min, unbounded.Max = 0, 0
	q.Values = []terms.Value{p.valueOfKind(&unbounded, v)}
	holds := func(n terms.Number) bool { return q.Holds([]terms.Setting{{Term: t.ID, Value: terms.Quantity(n)}}) }
	if t.Kind == terms.KindQuantity && !holds(t.Min) && !holds(t.Max) {
		p.warn(v, "term %q ranges from %s to %s, so this condition can never be true", t.ID, t.Min, t.Max)
	}
	return q
}

// tests reads a mapping of tests, all of which must hold: {force: [un, none], troops: "<= 5000"}.
// If no term has the id "term", the tests can also stand under this key, as in a condition:
// {term: {force: un}}.
func (p *parser) tests(v value) (all []terms.Test) {
	for _, e := range p.pairs(v, "{force: un} or {troops: \"<= 5000\"}") {
		if e.key == "term" && e.value.kind == mapping && p.scenario.Charter.Term("term") == nil {
			all = append(all, p.tests(v.valueOf(e))...)
		} else if t := p.findTerm(v.keyOf(e)); t != nil {
			all = append(all, p.test(t, v.valueOf(e)))
		} else {
			p.widenBy(v.keyOf(e), v.valueOf(e))
		}
	}
	if len(v.entries) == 0 {
		p.reject(v.atKey(), "expected a term and a value, such as {force: un}")
	}
	return all
}

// testLists reads the red lines of a capital, or its needs. Each item of the result is one red line
// or one need: see [Policy].
func (p *parser) testLists(v value) (all [][]terms.Test) {
	for _, x := range v.asList() {
		all = append(all, p.tests(x))
	}
	return all
}

// deals reads the conditions that every deal must meet. They are for the analysis of deals; a run
// ignores them. An example:
//
//	deals: {require: [{if: {force: un}, then: {troops: ">= 5000"}}]}
func (p *parser) deals(f value) {
	p.checkMapping(f.at("deals"), "deals", keysOf["deals"])
	for _, x := range f.at("deals", "require").asList() {
		p.checkMapping(x, "a constraint", keysOf["requirement"])
		p.scenario.Requirements = append(p.scenario.Requirements, Requirement{
			Pos:  x.pos,
			If:   p.tests(p.need(x, "if", "the deals this constraint applies to, such as {force: un}")),
			Then: p.tests(p.need(x, "then", `the required terms, such as {troops: ">= 5000"}`)),
		})
	}
}
