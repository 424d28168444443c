package scenarios

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// anything is the word for a term that allows every value: {duration: any} or {set: any}.
const anything = "any"

// terms reads the terms to which a plan can give values. An example:
//
//	terms: {troops: {quantity: 0..30000, step: 1000}}
func (p *parser) terms(f value) {
	v := f.at("terms")
	p.limitEntries(v, maxTerms, "terms")
	for _, e := range p.named(v, "{truce: {flag: true}}", keysOf["term"]) {
		if slices.Contains(keysOf["condition"], e.key) {
			p.warn(v.keyOf(e), "%q is also a condition key; to refer to this term in a condition, use {term: {%s: ...}}",
				e.key, e.key)
		}
		before := len(p.problems)
		t := p.term(e.key, v.valueOf(e))
		if len(p.problems) > before {
			t = terms.Term{ID: e.key} // without a kind: its values are not checked
		}
		p.scenario.Charter.Terms = append(p.scenario.Charter.Terms, t)
		p.wording(&t, v.valueOf(e).at("wording"))
		if readKey(v.valueOf(e), "withheld", p.bool) {
			p.scenario.Withheld = append(p.scenario.Withheld, t.ID)
		} else if v.valueOf(e).has("withheld") {
			p.scenario.NotWithheld = append(p.scenario.NotWithheld, t.ID)
		}
	}
}

// term reads one term: its kind, the values that it allows, and its other keys.
func (p *parser) term(id string, v value) terms.Term {
	t := terms.Term{ID: id, Title: readKey(v, "title", p.text), Unit: readKey(v, "unit", p.text)}
	kindHint := "for a number from 0 to 90, use " + id + ": {quantity: 0..90}; for true or false, use " + id + ": {flag: true}"
	if v.kind == scalar || v.kind == list {
		kindHint += `; or set the value in a plan, and omit the top-level "terms"`
		p.problem(v.pos, v.path, cmp.Or(p.spaceHint(v.pos.Line), kindHint), "a term must be a mapping, not %s (available keys: %s)",
			v.describe(), commaList(keysOf["term"]))
	}
	p.checkMapping(v, "a term", keysOf["term"])
	kinds := words([]terms.Kind{terms.KindFlag, terms.KindChoice, terms.KindQuantity, terms.KindDuration, terms.KindSet})
	given := slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool { return !v.has(kind) })
	if len(given) != 1 {
		hint, found := kindHint, ""
		if len(given) > 1 {
			hint, found = "", ", but this one has "+joinWords(given, "and")
		}
		p.problem(v.key, v.path, hint, "a term must have exactly one of the keys %s%s", joinWords(kinds, "and"), found)
		return t
	}
	t.Kind = terms.Kind(given[0])
	x := v.at(given[0])
	isAny := x.kind == null || x.text == anything || p.isKeyword(x, anything)
	switch {
	case t.Kind == terms.KindFlag:
		p.checkTrue(x)
	case t.Kind == terms.KindChoice:
		p.options(&t, x)
	case t.Kind == terms.KindQuantity:
		t.Min, t.Max = p.quantities(&t, x)
	case t.Kind == terms.KindDuration && !isAny:
		if t.Durations = distinct(p, x.asItems(), p.length); len(t.Durations) == 0 {
			p.reject(x, `expected at least one duration, or "duration: %s"`, anything)
		}
		p.warnOfEqualLengths(&t, x)
	case t.Kind == terms.KindSet && !isAny:
		t.Members = p.setMembers(x)
	}
	for _, key := range []string{"step", "unit"} {
		if x, given := v.get(key); given && t.Kind != terms.KindQuantity {
			p.reject(x.atKey(), "%q only applies to quantities; remove it", key)
		}
	}
	if x, given := v.get("step"); given {
		t.Step = p.amount(&terms.Term{ID: id, Unit: t.Unit, Max: t.Max - t.Min}, x)
		switch size := t.Max - t.Min; {
		case t.Step <= 0:
			p.reject(x, `"step" must be greater than 0`)
		case size > 0 && t.Step > size:
			p.reject(x, `"step" cannot exceed the difference between %s and %s`, t.Min, t.Max)
		case size%t.Step != 0:
			p.warn(x, "steps of %s starting at %s never reach %s; change the step or the range", t.Step, t.Min, t.Max)
		}
	}
	t.ReservedTo = readKey(v, "reserved_to", p.someVoters)
	return t
}

// quantities reads the range of a quantity: 0..30000, or "0 to 30 000".
func (p *parser) quantities(t *terms.Term, v value) (least, most terms.Number) {
	const how = "specify a minimum and maximum, such as 0..90"
	if v.kind != scalar {
		p.reject(v, "a quantity needs a range, not %s; %s", v.describe(), how)
	}
	from, to, isRange, err := spelling.NumberRange(p.word(v), unitsOf(t)...)
	if err != nil {
		p.reject(v, "%v", err)
	}
	if !isRange {
		p.reject(v, "invalid range %s; %s", quote(v.text), how)
	}
	return readEnds(p, v, from, to, func(end value) terms.Number { return p.amount(t, end) })
}

// warnOfEqualLengths warns if tests cannot tell two values of a duration term apart.
func (p *parser) warnOfEqualLengths(t *terms.Term, v value) {
	for _, d := range t.Durations {
		if d.Months() > 0 && slices.Contains(t.Durations, d.Nominal()) {
			p.warn(v, "%s and %s count as the same duration in scores, red lines and conditions; list only one of them",
				d, d.Nominal())
		}
	}
}

// setMembers reads the capitals that a set can have. If it names none, the author most likely wants
// several things out of a list.
func (p *parser) setMembers(v value) []string {
	items := v.asList()
	known := slices.AppendSeq(append(p.capitalWords(), Everyone, "all"), maps.Keys(p.groups.done))
	isKnown := func(x value) bool {
		return x.kind != scalar || slices.ContainsFunc(known, func(id string) bool { return strings.EqualFold(id, x.text) })
	}
	isFar := func(x value) bool { return !p.isMisspelled(x, known) }
	if len(items) < 2 || slices.ContainsFunc(items, isKnown) || !slices.ContainsFunc(items, isFar) {
		return p.someCapitals(v)
	}
	p.problem(v.pos, v.path, "to allow several options at once, define a term for each, such as "+
		clip(items[0].text)+": {flag: true}; see docs/scenarios/how-do-i-say.md",
		"a set must list capitals, but %s is not a capital or group", quote(items[0].text))
	return nil
}

// options reads the options of a choice into the term t: [un, harbour], or with titles {un: The UN,
// harbour: Harbour}.
func (p *parser) options(t *terms.Term, v value) {
	items := v.asItems()
	if v.kind == mapping {
		items = nil
		for i, e := range v.entries {
			p.checkOptionComma(v, i)
			items, t.Titles = append(items, v.keyOf(e)), append(t.Titles, p.text(v.valueOf(e)))
		}
	}
	for _, item := range items {
		p.warnOfHash(item)
	}
	t.Options = distinct(p, items, p.word)
	if p.format2 && len(t.Options) == 0 {
		p.reject(v, "a choice needs at least one option")
	} else if !p.format2 && len(t.Options) < 2 {
		p.reject(v, "a choice needs at least two options")
	}
}

// findTerm reads the id of a term, and returns the term. It returns nil if there is no such term.
func (p *parser) findTerm(v value) *terms.Term {
	if t := p.inference.find(p.word(v)); t != nil {
		if v.text != t.ID {
			p.warnOfOtherSign(v, t)
		}
		return &t.Term
	}
	t := p.scenario.Charter.Term(v.text)
	if t == nil {
		p.rejectUnknown(v, "term", p.termWords())
	}
	return t
}

// useTerm does the same as findTerm, and also marks the term as used: for a value, a score or a
// pledge. A term that is never used gets a warning.
func (p *parser) useTerm(v value) *terms.Term {
	p.used[child("terms", v.text)] = true
	return p.findTerm(v)
}

// termWords lists the ids of all terms.
func (p *parser) termWords() []string {
	return namesOf(p.scenario.Charter.Terms, func(t *terms.Term) string { return t.ID })
}

// termIDs reads a term or a list of terms, and returns the ids.
func (p *parser) termIDs(v value) []string {
	var ids []string
	for _, x := range v.asList() {
		if t := p.findTerm(x); t != nil && !slices.Contains(ids, t.ID) {
			ids = append(ids, t.ID)
		}
	}
	return ids
}

// termValues reads a mapping from terms to their values, such as {force: un, troops: 2000}. The
// result is sorted by the ids of the terms.
func (p *parser) termValues(v value) []terms.Setting {
	var all []terms.Setting
	for _, e := range p.pairs(v, "{force: un}") {
		if t := p.useTerm(v.keyOf(e)); t != nil {
			all = append(all, terms.Setting{Term: t.ID, Value: p.termValue(t, v.valueOf(e))})
		} else {
			p.widenBy(v.keyOf(e), v.valueOf(e))
		}
	}
	slices.SortFunc(all, func(a, b terms.Setting) int { return strings.Compare(a.Term, b.Term) })
	return all
}

// sets reports whether one of the settings gives the term a value.
func sets(settings []terms.Setting, term string) bool {
	return slices.ContainsFunc(settings, func(s terms.Setting) bool { return s.Term == term })
}

// termValue reads a value of a term, and checks that the term allows it.
func (p *parser) termValue(t *terms.Term, v value) terms.Value {
	before := len(p.problems)
	x := p.valueOfKind(t, v)
	if why := t.Fault(x); why != "" && t.Kind != "" && !p.takesAnyWords(t) {
		isOfKind := len(p.problems) == before
		p.problem(v.pos, v.path, p.suggest(v, t.Options), "%s", why)
		if isOfKind && len(p.problems) > before && !isComparison(v.text) {
			p.widen(t, x)
		}
	}
	p.wrongValues += len(p.problems) - before
	return x
}

// valueOfKind reads a value as the kind of the term requires, such as a number for a quantity. It
// does not check whether the term allows this value.
func (p *parser) valueOfKind(t *terms.Term, v value) terms.Value {
	switch t.Kind {
	case terms.KindFlag:
		return terms.Flag(p.bool(v))
	case terms.KindChoice:
		return terms.Choice(p.option(t, v))
	case terms.KindQuantity:
		return terms.Quantity(p.amount(t, v))
	case terms.KindDuration:
		return terms.Span(p.length(v))
	case terms.KindSet:
		return terms.Set(p.capitalList(v)...)
	}
	return terms.Value{} // the term has mistakes, which have been reported
}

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
