package page

import (
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// Two files can give one term other kinds and units: 10 km is a choice unless the file declares or computes with it,
// and a stored 10 can be kilometres or miles. So their values are compared as people read them.

// reading rewrites the values of one run, so that they equal those of another run exactly if they read the same.
// The results are only for comparison.
type reading struct{ own, other *terms.Charter }

func (r reading) settings(all []terms.Setting) []terms.Setting {
	all = slices.Clone(all)
	for i := range all {
		all[i].Value = r.value(all[i].Term, all[i].Value)
	}
	return all
}

func (r reading) plan(v terms.PlanView) *terms.PlanView {
	v.Terms = r.settings(v.Terms)
	return &v
}

func (r reading) move(m terms.Move) terms.Move {
	m.Set = r.settings(m.Set)
	if m.Draft != nil {
		m.Draft = new(*m.Draft)
		m.Draft.Terms = r.settings(m.Draft.Terms)
	}
	if m.Value != nil {
		m.Value = new(r.value(m.Term, *m.Value))
	}
	return m
}

func (r reading) value(term string, v terms.Value) terms.Value {
	own, other := r.own.Term(term), r.other.Term(term)
	switch {
	case own == nil || other == nil:
		return v
	case v.Kind == terms.KindQuantity:
		return measured(term, strings.TrimSpace(scenarios.WriteNumber(v.Quantity)+" "+own.Unit))
	case v.Kind != terms.KindChoice:
		return v
	}
	label := own.Label(v)
	if hasUntitled(other, v.Choice) { // a title that only one file gives is no other value
		label = v.Choice
	}
	flag, notFlag := scenarios.ReadFlag(label)
	switch {
	case other.Kind == terms.KindFlag && notFlag == nil:
		return terms.Flag(flag)
	case other.Kind == terms.KindSet:
		return setIn(label)
	case other.Kind == terms.KindChoice && !strings.ContainsFunc(label, isOfUnit): // such as the versions 1.1 and 1.10
		return terms.Choice(label)
	}
	return measured(term, label)
}

func isOfUnit(r rune) bool { return unicode.IsLetter(r) || r == '%' }

// hasUntitled reports whether a term has an option, and shows it without a title.
func hasUntitled(t *terms.Term, option string) bool {
	return slices.ContainsFunc(t.Options, func(x string) bool {
		return scenarios.ValueKey(x) == scenarios.ValueKey(option) && t.Label(terms.Choice(x)) == x
	})
}

// setIn reads a list of capitals that a file has kept as words.
func setIn(list string) terms.Value {
	var ids []string
	for name := range strings.SplitSeq(list, ",") {
		if name != "[]" {
			ids = append(ids, scenarios.IDFrom(strings.TrimSpace(name)))
		}
	}
	return terms.Set(ids...)
}

// measured returns one value for all spellings of a length of time, of a number with its unit, or of other words.
func measured(term, written string) terms.Value {
	number, unit, isNumber := splitUnit(written)
	length, notLength := scenarios.ReadLength(written)
	switch {
	case notLength == nil && unit != "m": // more often metres than minutes
		return terms.Span(length)
	case !isNumber:
		return terms.Choice(scenarios.ValueKey(written))
	case singular(unit) == singular(scenarios.ValueKey(term)): // "troops: 500" needs no unit
		unit = ""
	}
	return terms.Choice(number.String() + " " + singular(unit))
}

// splitUnit reads the longest number with which some words begin, such as "5k" in "5k troops".
func splitUnit(written string) (n terms.Number, unit string, isNumber bool) {
	for end := len(written); end > 0; end-- {
		rest := written[end:]
		followsDigit := unicode.IsDigit(rune(written[end-1])) && strings.IndexFunc(rest, isOfUnit) == 0
		if rest != "" && rest[0] != ' ' && !followsDigit {
			continue
		}
		if n, err := scenarios.ReadNumber(written[:end]); err == nil {
			return n, scenarios.ValueKey(strings.TrimSpace(rest)), true
		}
	}
	return 0, "", false
}

func singular(unit string) string {
	if len(unit) <= len("ms") {
		return unit
	}
	return strings.TrimSuffix(unit, "s")
}
