package parser

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// terms reads the terms to which a plan can give values. An example:
//
//	terms: {troops: {quantity: 0..30000, step: 1000}}
func (p *Parser) terms(f syntax.Value) {
	v := f.At("terms")
	p.LimitEntries(v, MaxTerms, "terms")
	for _, e := range p.Named(v, "{truce: {flag: true}}", syntax.KeysOf["term"]) {
		if slices.Contains(syntax.KeysOf["condition"], e.Key) {
			p.Warn(v.KeyOf(e), "%q is also a condition key; to refer to this term in a condition, use {term: {%s: ...}}",
				e.Key, e.Key)
		}
		before := len(p.Problems)
		t := p.term(e.Key, v.ValueOf(e))
		if len(p.Problems) > before {
			t = terms.Term{ID: e.Key} // without a kind: its values are not checked
		}
		p.Scenario.Charter.Terms = append(p.Scenario.Charter.Terms, t)
		p.wording(&t, v.ValueOf(e).At("wording"))
		if syntax.ReadKey(v.ValueOf(e), "withheld", p.Bool) {
			p.Scenario.Withheld = append(p.Scenario.Withheld, t.ID)
		} else if v.ValueOf(e).Has("withheld") {
			p.Scenario.NotWithheld = append(p.Scenario.NotWithheld, t.ID)
		}
	}
}

// term reads one term: its kind, the values that it allows, and its other keys.
func (p *Parser) term(id string, v syntax.Value) terms.Term {
	t := terms.Term{ID: id, Title: syntax.ReadKey(v, "title", p.Text), Unit: syntax.ReadKey(v, "unit", p.Text)}
	kindHint := "for a number from 0 to 90, use " + id + ": {quantity: 0..90}; for true or false, use " + id + ": {flag: true}"
	if v.Kind == syntax.Scalar || v.Kind == syntax.List {
		kindHint += `; or set the value in a plan, and omit the top-level "terms"`
		p.Problem(v.Pos, v.Path, cmp.Or(p.SpaceHint(v.Pos.Line), kindHint), "a term must be a mapping, not %s (available keys: %s)",
			v.Describe(), message.CommaList(syntax.KeysOf["term"]))
	}
	p.checkMapping(v, "a term", syntax.KeysOf["term"])
	kinds := syntax.AsStrings([]terms.Kind{terms.KindFlag, terms.KindChoice, terms.KindQuantity, terms.KindDuration, terms.KindSet})
	given := slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool { return !v.Has(kind) })
	if len(given) != 1 {
		hint, found := kindHint, ""
		if len(given) > 1 {
			hint, found = "", ", but this one has "+message.JoinWords(given, "and")
		}
		p.Problem(v.KeyPos, v.Path, hint, "a term must have exactly one of the keys %s%s", message.JoinWords(kinds, "and"), found)
		return t
	}
	t.Kind = terms.Kind(given[0])
	x := v.At(given[0])
	isAny := x.Kind == syntax.Null || x.Text == spelling.AnyValue || p.isKeyword(x, spelling.AnyValue)
	switch {
	case t.Kind == terms.KindFlag:
		p.CheckTrue(x)
	case t.Kind == terms.KindChoice:
		p.options(&t, x)
	case t.Kind == terms.KindQuantity:
		t.Min, t.Max = p.quantities(&t, x)
	case t.Kind == terms.KindDuration && !isAny:
		read := func(item syntax.Value) terms.Duration { return p.termLength(t.ID, item) }
		if t.Durations = distinct(p, x.AsItems(), read); len(t.Durations) == 0 {
			p.Reject(x, `expected at least one duration, or "duration: %s"`, spelling.AnyValue)
		}
		p.warnOfEqualLengths(&t, x)
	case t.Kind == terms.KindSet && !isAny:
		t.Members = p.setMembers(x)
	}
	for _, key := range []string{"step", "unit"} {
		if x, given := v.Get(key); given && t.Kind != terms.KindQuantity {
			p.Reject(x.AtKey(), "%q only applies to quantities; remove it", key)
		}
	}
	if x, given := v.Get("step"); given {
		t.Step = p.Amount(&terms.Term{ID: id, Unit: t.Unit, Max: t.Max - t.Min}, x)
		switch size := t.Max - t.Min; {
		case t.Step <= 0:
			p.Reject(x, `"step" must be greater than 0`)
		case size > 0 && t.Step > size:
			p.Reject(x, `"step" cannot exceed the difference between %s and %s`, t.Min, t.Max)
		case size%t.Step != 0:
			p.Warn(x, "steps of %s starting at %s never reach %s; change the step or the range", t.Step, t.Min, t.Max)
		}
	}
	t.ReservedTo = syntax.ReadKey(v, "reserved_to", p.someVoters)
	return t
}

// quantities reads the range of a quantity: 0..30000, or "0 to 30 000".
func (p *Parser) quantities(t *terms.Term, v syntax.Value) (least, most terms.Number) {
	const how = "specify a minimum and maximum, such as 0..90"
	if v.Kind != syntax.Scalar {
		p.Reject(v, "a quantity needs a range, not %s; %s", v.Describe(), how)
	}
	from, to, isRange, err := spelling.NumberRange(p.Word(v), syntax.UnitsOf(t)...)
	if err != nil {
		p.Reject(v, "%v", err)
	}
	if !isRange {
		p.Reject(v, "invalid range %s; %s", message.Quote(v.Text), how)
	}
	return readEnds(p, v, from, to, func(end syntax.Value) terms.Number { return p.Amount(t, end) })
}

// warnOfEqualLengths warns if tests cannot tell two values of a duration term apart.
func (p *Parser) warnOfEqualLengths(t *terms.Term, v syntax.Value) {
	for _, d := range t.Durations {
		if d.Months() > 0 && slices.Contains(t.Durations, d.Nominal()) {
			p.Warn(v, "%s and %s count as the same duration in scores, red lines and conditions; list only one of them",
				d, d.Nominal())
		}
	}
}

// setMembers reads the capitals that a set can have. If it names none, the author most likely wants
// several things out of a list.
func (p *Parser) setMembers(v syntax.Value) []string {
	items := v.AsList()
	known := slices.AppendSeq(append(p.capitalWords(), model.Everyone, "all"), maps.Keys(p.groups.done))
	isKnown := func(x syntax.Value) bool {
		return x.Kind != syntax.Scalar || slices.ContainsFunc(known, func(id string) bool { return strings.EqualFold(id, x.Text) })
	}
	isFar := func(x syntax.Value) bool { return !p.isMisspelled(x, known) }
	if len(items) < 2 || slices.ContainsFunc(items, isKnown) || !slices.ContainsFunc(items, isFar) {
		return p.someCapitals(v)
	}
	p.Problem(v.Pos, v.Path, "to allow several options at once, define a term for each, such as "+
		message.Clip(items[0].Text)+": {flag: true}; see docs/scenarios/how-do-i-say.md",
		"a set must list capitals, but %s is not a capital or group", message.Quote(items[0].Text))
	return nil
}

// options reads the options of a choice into the term t: [un, harbour], or with titles {un: The UN,
// harbour: Harbour}.
func (p *Parser) options(t *terms.Term, v syntax.Value) {
	items := v.AsItems()
	if v.Kind == syntax.Mapping {
		items = nil
		for i, e := range v.Entries {
			p.CheckOptionComma(v, i)
			items, t.Titles = append(items, v.KeyOf(e)), append(t.Titles, p.Text(v.ValueOf(e)))
		}
	}
	for _, item := range items {
		p.WarnOfHash(item)
	}
	t.Options = distinct(p, items, p.Word)
	if p.Defaults.OwnWords && len(t.Options) == 0 {
		p.Reject(v, "a choice needs at least one option")
	} else if !p.Defaults.OwnWords && len(t.Options) < 2 {
		p.Reject(v, "a choice needs at least two options")
	}
}

// findTerm reads the id of a term, and returns the term. It returns nil if there is no such term.
func (p *Parser) findTerm(v syntax.Value) *terms.Term {
	if t := p.Inference.Find(p.Word(v)); t != nil {
		if v.Text != t.ID {
			p.checkSign(v, t)
		}
		return &t.Term
	}
	t := p.Scenario.Charter.Term(v.Text)
	if t == nil {
		p.rejectUnknown(v, "term", p.termWords())
	}
	return t
}

// useTerm does the same as findTerm, and also marks the term as used: for a value, a score or a
// pledge. A term that is never used gets a warning.
func (p *Parser) useTerm(v syntax.Value) *terms.Term {
	p.used[syntax.ChildPath("terms", v.Text)] = true
	return p.findTerm(v)
}

// termWords lists the ids of all terms.
func (p *Parser) termWords() []string {
	return syntax.NamesOf(p.Scenario.Charter.Terms, func(t *terms.Term) string { return t.ID })
}

// termIDs reads a term or a list of terms, and returns the ids.
func (p *Parser) termIDs(v syntax.Value) []string {
	var ids []string
	for _, x := range v.AsList() {
		if t := p.findTerm(x); t != nil && !slices.Contains(ids, t.ID) {
			ids = append(ids, t.ID)
		}
	}
	return ids
}

// termValues reads a mapping from terms to their values, such as {force: un, troops: 2000}. The
// result is sorted by the ids of the terms.
func (p *Parser) termValues(v syntax.Value) []terms.Setting {
	var all []terms.Setting
	for _, e := range p.Pairs(v, "{force: un}") {
		if t := p.useTerm(v.KeyOf(e)); t != nil {
			all = append(all, terms.Setting{Term: t.ID, Value: p.termValue(t, v.ValueOf(e))})
		} else {
			p.widenBy(v.KeyOf(e), v.ValueOf(e))
		}
	}
	slices.SortFunc(all, func(a, b terms.Setting) int { return strings.Compare(a.Term, b.Term) })
	return all
}

// termValue reads a value of a term, and checks that the term allows it.
func (p *Parser) termValue(t *terms.Term, v syntax.Value) terms.Value {
	before := len(p.Problems)
	x := p.valueOfKind(t, v)
	if why := t.Fault(x); why != "" && t.Kind != "" && !p.takesAnyWords(t) {
		isOfKind := len(p.Problems) == before
		p.Problem(v.Pos, v.Path, p.suggest(v, t.Options), "%s", why)
		if isOfKind && len(p.Problems) > before && !isComparison(v.Text) {
			p.widen(t, x)
		}
	}
	p.wrongValues += len(p.Problems) - before
	return x
}

// valueOfKind reads a value as the kind of the term requires, such as a number for a quantity. It
// does not check whether the term allows this value.
func (p *Parser) valueOfKind(t *terms.Term, v syntax.Value) terms.Value {
	switch t.Kind {
	case terms.KindFlag:
		return terms.Flag(p.Bool(v))
	case terms.KindChoice:
		return terms.Choice(p.option(t, v))
	case terms.KindQuantity:
		return terms.Quantity(p.Amount(t, v))
	case terms.KindDuration:
		return terms.Span(p.termLength(t.ID, v))
	case terms.KindSet:
		return terms.Set(p.capitalList(v)...)
	}
	return terms.Value{} // the term has mistakes, which have been reported
}

// test reads a test of a term: a value, a list of allowed values, or a comparison such as ">= 30d".
// The test {set: true} holds if the plan sets the term, and {set: false} if it does not.
func (p *Parser) test(t *terms.Term, v syntax.Value) terms.Test {
	q := terms.Test{Term: t.ID, Op: terms.OpIn}
	if p.rejectsEmptyTest(t, v) {
		return q
	}
	if v.Kind == syntax.Mapping {
		p.checkMapping(v, "this mapping", syntax.KeysOf["isSet"])
		if q.Op = terms.OpUnset; p.Bool(p.Need(v, "set", "true if the plan must set the term, or false if it must not")) {
			q.Op = terms.OpSet
		}
		return q
	}
	t = p.usedAs(t, p.useInTest(t, v))
	if p.rejectsAnyWord(t, v) {
		return q
	}
	written := v
	if op, operand, found := spelling.CutComparisonSign(v.Text); found {
		q.Op, v = op, v.WithText(operand, v.Pos)
	}
	if ordered := t.Kind == terms.KindQuantity || t.Kind == terms.KindDuration; ordered && written.Kind == syntax.Scalar {
		op, operand := spelling.Comparison(written.Text) // also in words, which for a choice could be an option
		q.Op, v = op, v.WithText(operand, v.Pos)
		p.checkRedLineWords(t, written, op, operand)
	}
	if q.Op != terms.OpIn && q.Op != terms.OpNot {
		return p.comparison(t, v, q)
	}
	values := []syntax.Value{v}
	if v.Kind == syntax.List && (t.Kind != terms.KindSet || len(v.Entries) == 0 || v.Entries[0].Value.Kind == syntax.List) {
		if values = v.AsList(); len(values) == 0 {
			p.Reject(v, "expected at least one value")
		}
	}
	for _, x := range values {
		q.Values = append(q.Values, p.termValue(t, x))
		p.WarnOfList(t, x, q.Values[len(q.Values)-1])
	}
	return q
}

// comparison reads the value of a test, such as 30d in ">= 30d", and returns q with this value. The
// term need not allow the value: the test also makes sense for a term that can only be 7d or 60d.
func (p *Parser) comparison(t *terms.Term, v syntax.Value, q terms.Test) terms.Test {
	if t.Kind != terms.KindQuantity && t.Kind != terms.KindDuration && t.Kind != "" {
		p.Reject(v, "term %q is a %s and cannot be compared with < or >; remove the operator", t.ID, t.Kind)
	}
	unbounded := *t // so that 12.000 has two meanings, whatever the range
	unbounded.Min, unbounded.Max = 0, 0
	q.Values = []terms.Value{p.valueOfKind(&unbounded, v)}
	holds := func(n terms.Number) bool { return q.Holds([]terms.Setting{{Term: t.ID, Value: terms.Quantity(n)}}) }
	if t.Kind == terms.KindQuantity && !holds(t.Min) && !holds(t.Max) {
		p.Warn(v, "term %q ranges from %s to %s, so this condition can never be true", t.ID, t.Min, t.Max)
	}
	return q
}

// tests reads a mapping of tests, all of which must hold: {force: [un, none], troops: "<= 5000"}.
// If no term has the id "term", the tests can also stand under this key, as in a condition:
// {term: {force: un}}.
func (p *Parser) tests(v syntax.Value) (all []terms.Test) {
	if p.rejectsTermAlone(v) {
		return nil
	}
	for _, e := range p.Pairs(v, "{force: un} or {troops: \"<= 5000\"}") {
		if e.Key == "term" && e.Value.Kind == syntax.Mapping && p.Scenario.Charter.Term("term") == nil {
			all = append(all, p.tests(v.ValueOf(e))...)
		} else if t := p.findTerm(v.KeyOf(e)); t != nil {
			all = append(all, p.test(t, v.ValueOf(e)))
		} else {
			p.widenBy(v.KeyOf(e), v.ValueOf(e))
		}
	}
	if len(v.Entries) == 0 {
		p.Reject(v.AtKey(), "expected a term and a value, such as {force: un}")
	}
	return all
}

// testLists reads the red lines of a capital, or its needs. Each item of the result is one red line
// or one need: see [model.Policy].
func (p *Parser) testLists(v syntax.Value) (all [][]terms.Test) {
	for _, x := range v.AsList() {
		all = append(all, p.tests(x))
	}
	return all
}

// deals reads the conditions that every deal must meet. They are for the analysis of deals; a run
// ignores them. An example:
//
//	deals: {require: [{if: {force: un}, then: {troops: ">= 5000"}}]}
func (p *Parser) deals(f syntax.Value) {
	p.checkMapping(f.At("deals"), "deals", syntax.KeysOf["deals"])
	for _, x := range f.At("deals", "require").AsList() {
		p.checkMapping(x, "a constraint", syntax.KeysOf["requirement"])
		p.Scenario.Requirements = append(p.Scenario.Requirements, model.Requirement{
			Pos:  x.Pos,
			If:   p.tests(p.Need(x, "if", "the deals this constraint applies to, such as {force: un}")),
			Then: p.tests(p.Need(x, "then", `the required terms, such as {troops: ">= 5000"}`)),
		})
	}
}
