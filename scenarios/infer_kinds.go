package scenarios

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/lazy"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// inferKind gives a term the first kind that fits all its values, and lets it have just these.
// Without values it gets no kind, like any term with a mistake.
func (p *parser) inferKind(t *terms.Term, values []value) {
	switch {
	case len(values) == 0:
	case slices.ContainsFunc(values, isLabel):
		inferChoice(t, values)
	case every(values, isYesOrNo):
		t.Kind = terms.KindFlag
	case inferQuantity(t, values, ""):
	case inferDuration(t, values):
	case inferQuantity(t, values, unitOf(values)):
	case p.inferSet(t, values):
	default:
		inferChoice(t, values)
	}
}

func every[T any](items []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(items, func(x T) bool { return !holds(x) })
}

// isLabel reports whether a value only looks like a number, or a yes or no: it is in quotes, as "1.10", or
// begins with a zero, as 0600.
func isLabel(v value) bool {
	if len(v.text) > 1 && v.text[0] == '0' && isDigits(v.text) {
		return true
	}
	return v.quoted && (isYesOrNo(v) || isDigits(strings.ReplaceAll(v.text, ".", "")))
}

// isYesOrNo leaves out 1, 0, y and n, which are more often a number or a name.
func isYesOrNo(v value) bool {
	_, err := spelling.Flag(v.text)
	return err == nil && len([]rune(v.text)) > 1
}

// hasTwoMeanings reports whether a value is like 500m: metres, minutes, months or millions.
func hasTwoMeanings(v value) bool {
	_, err := spelling.Length(v.text)
	_, ambiguous := errors.AsType[*spelling.Ambiguous](err)
	return ambiguous || withM().MatchString(v.text)
}

var withM = lazy.Compile(`^[\d.,]+m$`)

func inferDuration(t *terms.Term, values []value) bool {
	var all []terms.Duration
	for _, v := range values {
		d, err := spelling.Length(v.text)
		if err != nil || hasTwoMeanings(v) {
			return false
		}
		all = append(all, d)
	}
	slices.SortFunc(all, func(a, b terms.Duration) int {
		return cmp.Or(cmp.Compare(a.Nominal(), b.Nominal()), cmp.Compare(a, b))
	})
	t.Kind, t.Durations = terms.KindDuration, slices.Compact(all)
	return true
}

func inferQuantity(t *terms.Term, values []value, unit string) bool {
	var all []terms.Number
	for _, v := range values {
		n, err := ReadNumber(v.text, unit)
		if err != nil || unit != "" && hasTwoMeanings(v) {
			return false
		}
		all = append(all, n)
	}
	t.Kind, t.Unit = terms.KindQuantity, unit
	t.Min, t.Max = slices.Min(all), slices.Max(all)
	return true
}

// withUnit matches a number and its unit: "10km", "200 trucks a day", but not "38th parallel".
var withUnit = lazy.Compile(`^[-+]?\d(?:[\d_.,' ]*\d)?(?: ([\pL%][^\d]*)|([\pL%][^\d ]*))$`)

// unitOf returns the longest unit among some values, so "ships" and not "ship", or "".
func unitOf(values []value) (unit string) {
	for _, v := range values {
		m := withUnit().FindStringSubmatch(spelling.Word(v.text))
		if m != nil && len(m[1]+m[2]) > len(unit) {
			unit = m[1] + m[2]
		}
	}
	return unit
}

// inferSet takes lists of capitals. Beside a list, one capital needs no brackets. Beside a capital,
// a misspelled one is a mistake, and makes no choice of the list.
func (p *parser) inferSet(t *terms.Term, values []value) bool {
	if !slices.ContainsFunc(values, func(v value) bool { return v.kind == list }) {
		return false
	}
	var items []value
	for _, v := range values {
		items = append(items, v.asList()...)
	}
	known := slices.AppendSeq(append(p.capitalWords(), Everyone), p.groups.names())
	isKnown := func(v value) bool {
		p.addWork(v.pos, len(known))
		return slices.Contains(known, v.text) || len(sameWords(v.text, known)) > 0
	}
	isNear := func(v value) bool { return isKnown(v) || p.isMisspelled(v, known) }
	if !slices.ContainsFunc(items, isKnown) || !every(items, isNear) {
		return false
	}
	t.Kind = terms.KindSet
	for _, v := range items {
		t.Members = union(t.Members, p.findCapitals(v)...)
	}
	return true
}

// union returns a list with those items at its end that it lacks. The given list does not change.
func union[T comparable](all []T, more ...T) []T {
	all = slices.Clip(all)
	for _, x := range more {
		if !slices.Contains(all, x) {
			all = append(all, x)
		}
	}
	return all
}

// inferChoice takes any values. The rules want two options, so a lone one gets another beside it.
func inferChoice(t *terms.Term, values []value) {
	t.Kind = terms.KindChoice
	seen := map[string]bool{}
	for _, v := range values {
		option := optionOf(v.node)
		if key := spelling.Key(option); !seen[key] {
			seen[key] = true
			t.Options = append(t.Options, option)
		}
	}
	switch {
	case len(t.Options) > 1:
	case seen["none"]:
		t.Options = append(t.Options, "Some")
	default:
		t.Options = append(t.Options, "None")
	}
}

// optionOf returns a word, or a list of words, as the option of a choice.
func optionOf(n *node) string {
	items := namesOf(n.entries, func(e *entry) string { return e.value.text })
	return cmp.Or(n.text, strings.Join(items, ", "), "None")
}
