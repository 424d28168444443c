package why

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
)

// addTexts adds the changes that are about the texts of plans. With such a change, a plan or an
// amendment sets another value for a term, or does not set the term, or a capital does not make an
// amendment.
func (f *changeFinder) addTexts() {
	for _, id := range f.votePlans {
		for i := range f.scenario.Charter.Terms {
			t := &f.scenario.Charter.Terms[i]
			f.addValues(t, feasible.ValueIn(f.scenario.Plan(id).Draft.Terms, t.ID), nil, f.planName(id), f.valueInPlan(id, t.ID), !f.mayInherit(id, t.ID))
		}
	}
	for i := range f.scenario.Script {
		m := f.scenario.Script[i].Move
		if m == nil || m.Verb != terms.VerbAmend || !slices.Contains(f.votePlans, m.Plan) {
			continue
		}
		who, step := f.scenario.Script[i].By[0], strconv.Itoa(i)
		before := f.textBefore(i)
		for _, set := range m.Set {
			f.addValues(f.scenario.Charter.Term(set.Term), &set.Value, feasible.ValueIn(before, set.Term),
				f.amendmentName(i), valueInAmendment(i, set.Term), true)
		}
		f.addChangeBy(KindAmendment, []string{who}, "had not amended "+f.planName(m.Plan)+f.dayOfStep(i), removeKey("script", step))
	}
}

// mayInherit reports whether a plan is based on another one, from which it may take the term. A file
// has no way to leave such a term out.
func (f *changeFinder) mayInherit(plan, term string) bool {
	_, based := f.options.Places.At("plans", plan, "based_on")
	return based && slices.ContainsFunc(f.scenario.Plans, func(p model.Plan) bool { return p.ID != plan && feasible.ValueIn(p.Draft.Terms, term) != nil })
}

// valueEdit returns the edit that gives a term a value or, if the value is nil, leaves it out.
type valueEdit func(*terms.Value) fileEdit

// editOfValue is a valueEdit for the key with this path.
func editOfValue(value *terms.Value, path ...string) fileEdit {
	if value == nil {
		return removeKey(path...)
	}
	return setKey(scenarios.WriteValue(*value), path...)
}

// valueInPlan edits a term in the text of a plan.
func (f *changeFinder) valueInPlan(plan, term string) valueEdit {
	// If a report names no plan, the parser takes the plan that sets the violated terms.
	reported := slices.ContainsFunc(f.scenario.Script, func(s model.Step) bool { return s.Move != nil && slices.Contains(s.Move.Of, term) })
	return func(value *terms.Value) fileEdit {
		e := editOfValue(value, "plans", plan, "terms", term)
		if reported {
			return e
		}
		return e.as(func(v *variant) {
			d := v.draft(plan)
			d.Terms = feasible.With(d.Terms, term, value)
		})
	}
}

// valueInAmendment edits a term that an amendment in the script sets.
func valueInAmendment(step int, term string) valueEdit {
	return func(value *terms.Value) fileEdit {
		return editOfValue(value, "script", strconv.Itoa(step), "set", term).as(func(v *variant) {
			m := v.move(step)
			m.Set = feasible.With(m.Set, term, value)
			v.invalid = v.invalid || len(m.Set)+len(m.Drop) == 0
		})
	}
}

// textBefore returns the text of a plan before the amendment at this step of the script changed it,
// or nil if the amendment was not made.
func (f *changeFinder) textBefore(step int) []terms.Setting {
	rounds := f.roundsOf(f.scenario.Script[step].Move.Plan)
	for i, r := range rounds {
		if i > 0 && r.openedBy != nil && r.openedBy.Pos == f.scenario.Script[step].Pos {
			return rounds[i-1].text
		}
	}
	return nil
}

// addValues adds changes of one term of a text: the text sets another value, or does not set the
// term. The parameter "source" names the plan or the amendment, and the parameter "set" edits
// it. The parameter fileValue is the value in the file, or nil. The parameter
// earlierValue is the value that an amendment replaced, or nil. The earlier value is not tried.
// canOmit says whether the file can leave the term out.
func (f *changeFinder) addValues(t *terms.Term, fileValue, earlierValue *terms.Value, source string, set valueEdit, canOmit bool) {
	tested := feasible.Named(f.tests[t.ID])
	if !f.hasLimits() || fileValue == nil && len(tested) == 0 {
		return // no policy, score sheet or link asks for this term
	}
	values := f.valuesOf(t, fileValue, tested)
	for i, v := range values {
		if fileValue != nil && v.Equal(*fileValue) || earlierValue != nil && v.Equal(*earlierValue) {
			continue
		}
		c := f.valueChange(t.ID, fileValue, &v, source, set)
		if f.changes = append(f.changes, c); t.Kind == terms.KindQuantity {
			c.valueIndex, c.amount = i+1, f.words.Amount(t.ID, v)
			c.skipsLower = i == 0 && v.Quantity > t.Min || i > 0 && v.Quantity > values[i-1].Quantity+cmp.Or(t.Step, terms.One)
			c.skipsHigher = i == len(values)-1 && v.Quantity < t.Max
		}
	}
	if fileValue != nil && canOmit {
		c := f.addChange(KindValue, fmt.Sprintf("%s had not set %s", source, f.words.termName(t.ID)), set(nil))
		c.Terms, c.extent, c.idle = []string{t.ID}, 1, f.idle.terms[t.ID]
	}
}

// valueChange returns the change with which a plan or an amendment sets a term to another value.
func (f *changeFinder) valueChange(term string, from, to *terms.Value, source string, set valueEdit) *Change {
	instead := ""
	if from != nil {
		instead = " instead of " + f.words.Value(term, *from)
	}
	c := newChange(KindValue, phrase{source + " had set " + f.words.termName(term) + " to ", instead}, f.words.Value(term, *to), set(to))
	c.Terms, c.idle = []string{term}, f.idle.terms[term]
	return c
}

func (f *changeFinder) amendmentName(step int) string {
	return f.words.WhoseAmid(f.scenario.Script[step].By[0]) + " amendment" + f.dayOfStep(step)
}

// manyValues is a limit for quantities. If a quantity can have more values than this, only some of
// them are tried: see valuesOf.
const manyValues = 12

// valuesOf returns the values to try for a term. If the term can have only a few values, valuesOf
// returns all of them. Otherwise it returns the values in the parameter "tested", which
// limits, score sheets and links name. For a quantity, it also returns the next lower and higher value of each, and
// fileValue. For a duration, it also returns one hour less and more than each, and one week more
// than fileValue. The parameter fileValue is the value in the file, or nil if the file does not set
// the term.
func (f *changeFinder) valuesOf(t *terms.Term, fileValue *terms.Value, tested []terms.Value) []terms.Value {
	var all []terms.Value
	switch t.Kind {
	case terms.KindFlag:
		all = append(all, terms.Flag(true), terms.Flag(false))
	case terms.KindChoice:
		for _, o := range t.Options {
			all = append(all, terms.Choice(o))
		}
	case terms.KindDuration:
		for _, d := range t.Durations {
			all = append(all, terms.Span(d))
		}
		for _, v := range tested {
			all = append(all, terms.Span(v.Duration.Nominal()-terms.Hour), v, terms.Span(v.Duration.Nominal()+terms.Hour))
		}
		if fileValue != nil {
			all = append(all, terms.Span(fileValue.Duration.Nominal()+terms.Week))
		}
	case terms.KindQuantity:
		step := cmp.Or(t.Step, terms.One)
		if (t.Max-t.Min)/step < manyValues {
			for n := t.Min; n <= t.Max; n += step {
				all = append(all, terms.Quantity(n))
			}
		}
		for _, v := range tested {
			all = append(all, terms.Quantity(v.Quantity-step), v, terms.Quantity(v.Quantity+step))
		}
		if fileValue != nil {
			all = append(all, *fileValue)
		}
		slices.SortFunc(all, func(a, b terms.Value) int { return cmp.Compare(a.Quantity, b.Quantity) })
	case terms.KindSet:
		all = tested
	}
	var allowed []terms.Value
	for _, v := range all {
		if t.Fault(v) == "" && !slices.ContainsFunc(allowed, v.Equal) {
			allowed = append(allowed, v)
		}
	}
	return allowed
}
