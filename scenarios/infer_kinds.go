package scenarios

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/lazy"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// inferKind gives a term a kind that fits all its values and their use, and lets it have just these.
// Without values it gets no kind, like any term with a mistake.
//
// In format 2, the values of a term normally stay strings. Two kinds of use change that:
//
//   - If the file computes with the term, the term must be a number or a duration. The manual describes this case.
//   - If the file gives points to a value, pledges a value, tests a list of capitals, or tests for a value that no
//     plan has, the term takes the kind of its values. For that, the values must all be numbers, all durations, all
//     lists of capitals, or all yes or no. Otherwise they stay strings.
func (p *parser) inferKind(t *terms.Term, values []value, u use) {
	switch {
	case len(values) == 0:
	case u >= asNumber:
		p.inferComputed(t, values, u)
	case p.areWords(values, u):
		p.inferChoice(t, values)
	case every(values, isYesOrNo):
		t.Kind = terms.KindFlag
	case inferOrdered(t, values):
	case p.inferSet(t, values):
	default:
		p.inferChoice(t, values)
	}
}

// areWords reports whether some values stay as they were typed, whatever they look like.
func (p *parser) areWords(values []value, u use) bool {
	has := func(test func(value) bool) bool { return slices.ContainsFunc(values, test) }
	switch {
	case u == asValues && p.format2:
		return has(hasLeadingZero)
	case u == asValues, p.isEarlier && !p.format2:
		return has(isLabel)
	case has(hasLeadingZero), has(func(v value) bool { return v.quoted }):
		return true
	}
	return p.format2 && !has(func(v value) bool { return v.is("true") || v.is("false") })
}

// hasLeadingZero is true of 0600 hours and 01.03, but not of 0.5.
func hasLeadingZero(v value) bool { return len(leadingDigits(v.text)) > 1 && v.text[0] == '0' }

// inferOrdered takes numbers with one unit, or lengths of time.
func inferOrdered(t *terms.Term, values []value) bool {
	return inferQuantity(t, values, "") || inferDuration(t, values) || inferQuantity(t, values, unitOf(values))
}

// inferComputed gives its kind to a term that must be a number or a length of time, or refuses the values that are none.
func (p *parser) inferComputed(t *terms.Term, values []value, u use) {
	if inferOrdered(t, values) {
		if i := slices.IndexFunc(values, hasLeadingZero); i >= 0 && t.Kind == terms.KindDuration {
			v := values[i]
			p.mislead(v.pos, v.path, "for a time of day, use digits only throughout the file: "+leadingDigits(v.text),
				"term %q is used numerically, so %s is read as a duration; if that is intended, remove the leading zero",
				t.ID, quote(v.text))
		}
		return
	}
	unit := unitOf(values)
	for _, v := range values {
		_, err := ReadNumber(v.text, unit)
		if u == asLength {
			_, err = spelling.Length(v.text)
		}
		switch {
		case v.kind == list:
			p.reject(v, "term %q is used numerically, so it must be a single number or duration, not a list", t.ID)
		case err != nil:
			p.reject(v, "term %q is used numerically, so its values must be durations or numbers with the same unit: %v", t.ID, err)
		case hasTwoMeanings(v):
			p.reject(v, "term %q is used numerically, but the unit in %s is ambiguous; spell it out", t.ID, quote(v.text))
		}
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
		return slices.Contains(known, v.text) || len(sameWords(v.text, known)) > 0 ||
			slices.Contains(known, p.derived[nameKey(v.text)])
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

// inferChoice takes any values, each as it was first typed. Before format 2, a lone option gets another beside it.
func (p *parser) inferChoice(t *terms.Term, values []value) {
	t.Kind = terms.KindChoice
	keyOf := spelling.Key
	if p.format2 {
		keyOf = spelling.ValueKey
	}
	seen := map[string]bool{}
	for _, v := range values {
		option := optionOf(v.node, p.format2)
		if key := keyOf(option); !seen[key] {
			seen[key] = true
			t.Options = append(t.Options, option)
		}
	}
	switch {
	case len(t.Options) > 1, p.format2:
	case seen["none"]:
		t.Options = append(t.Options, "Some")
	default:
		t.Options = append(t.Options, "None")
	}
}

// optionOf returns a word, or a list of words, as the option of a choice.
func optionOf(n *node, format2 bool) string {
	empty := "None"
	if format2 {
		empty = "[]"
	}
	items := namesOf(n.entries, func(e *entry) string { return e.value.text })
	return cmp.Or(n.text, strings.Join(items, ", "), empty)
}

// option reads the value of a choice.
func (p *parser) option(t *terms.Term, v value) string {
	if same, found := p.sameOption(t, v); found {
		return same
	}
	return p.word(v)
}

// sameOption returns the one option that a value is, in the spelling of the term.
func (p *parser) sameOption(t *terms.Term, v value) (option string, found bool) {
	if v.kind == scalar && slices.Contains(t.Options, v.text) {
		return v.text, true
	}
	if !p.format2 || v.kind != scalar && v.kind != list {
		return "", false
	}
	p.addWork(v.pos, nodeWork*len(t.Options))
	key := spelling.ValueKey(optionOf(v.node, true))
	same := slices.DeleteFunc(slices.Clone(t.Options), func(o string) bool { return spelling.ValueKey(o) != key })
	if len(same) != 1 {
		return "", false
	}
	return same[0], true
}

// warnOfSlips warns of inferred terms whose names differ by one typing mistake. Two such names are
// equal once a letter is left out of one or both, so not all pairs have to be compared.
func (p *parser) warnOfSlips(all []*inferred) {
	byShortened := map[string]*inferred{}
	for _, t := range all {
		warned := false
		for _, shortened := range withoutOneLetter(spelling.Key(t.ID)) {
			first := byShortened[shortened]
			if first == nil {
				byShortened[shortened] = t
			} else if !warned && isSlip(first, t) {
				p.doubt(t.name, "%s is read as a new term, separate from %s on line %d; if they are the same, use %s",
					quote(t.name.text), quote(first.name.text), first.name.pos.Line, WriteText(first.name.text))
				warned = true
			}
		}
	}
}

// withoutOneLetter returns a name, and what is left of it without each letter. Names that differ in
// a digit, and very short ones, differ on purpose.
func withoutOneLetter(name string) []string {
	all, letters := []string{name}, []rune(name)
	for i, r := range letters {
		if len(letters) > 3 && !unicode.IsDigit(r) {
			all = append(all, string(letters[:i])+string(letters[i+1:]))
		}
	}
	return all
}

// isSlip reports whether two terms are probably one. They are not if a text sets both.
func isSlip(a, b *inferred) bool {
	setsA := func(text int) bool {
		_, found := slices.BinarySearch(a.texts, text)
		return found
	}
	if slices.ContainsFunc(b.texts, setsA) {
		return false
	}
	return distance([]rune(spelling.Key(a.ID)), []rune(spelling.Key(b.ID))) == 1
}

// warnOfLostZeros warns of a number such as 1.10, which can be the name of an article.
func (p *parser) warnOfLostZeros(t *inferred) {
	if t.Kind != terms.KindQuantity || t.Unit != "" {
		return
	}
	for _, v := range t.values {
		n, _ := ReadNumber(v.text) // it has given the term its kind
		if strings.Contains(v.text, ".") && strings.HasSuffix(v.text, "0") && v.text != WriteNumber(n) {
			p.doubtNotation(v, "%s is read as the number %s; if it is a name, quote it: %[1]q", v.text, n)
		}
	}
}
