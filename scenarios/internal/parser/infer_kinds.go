package parser

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"unicode"

	"github.com/hbollon/go-edlib"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/lazy"
	"github.com/parley-sim/parley/scenarios/model"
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
func (p *Parser) inferKind(t *terms.Term, values []syntax.Value, u use) {
	switch {
	case len(values) == 0:
	case u >= asNumber:
		p.inferComputed(t, values, u)
	case p.areWords(values, u):
		p.inferChoice(t, values)
	case syntax.Every(values, isYesOrNo):
		t.Kind = terms.KindFlag
	case inferOrdered(t, values):
	case p.inferSet(t, values):
	default:
		p.inferChoice(t, values)
	}
}

// areWords reports whether some values stay as they were typed, whatever they look like.
func (p *Parser) areWords(values []syntax.Value, u use) bool {
	has := func(test func(syntax.Value) bool) bool { return slices.ContainsFunc(values, test) }
	switch {
	case u == asValues && p.Defaults.OwnWords:
		return has(hasLeadingZero)
	case u == asValues, p.Origin == model.StoredUpTo9 && !p.Defaults.OwnWords:
		return has(isLabel)
	case has(hasLeadingZero), has(func(v syntax.Value) bool { return v.Quoted }):
		return true
	}
	return p.Defaults.OwnWords && !has(func(v syntax.Value) bool { return v.Is("true") || v.Is("false") })
}

// hasLeadingZero is true of 0600 hours and 01.03, but not of 0.5.
func hasLeadingZero(v syntax.Value) bool {
	return len(syntax.LeadingDigits(v.Text)) > 1 && v.Text[0] == '0'
}

// inferOrdered takes numbers with one unit, or lengths of time.
func inferOrdered(t *terms.Term, values []syntax.Value) bool {
	return inferQuantity(t, values, "") || inferDuration(t, values) || inferQuantity(t, values, unitOf(values))
}

// inferComputed gives its kind to a term that must be a number or a length of time, or refuses the values that are none.
func (p *Parser) inferComputed(t *terms.Term, values []syntax.Value, u use) {
	if inferOrdered(t, values) {
		if i := slices.IndexFunc(values, hasLeadingZero); i >= 0 && t.Kind == terms.KindDuration {
			v := values[i]
			p.Mislead(v.Pos, v.Path, "for a time of day, use digits only throughout the file: "+syntax.LeadingDigits(v.Text),
				"term %q is used numerically, so %s is read as a duration; if that is intended, remove the leading zero",
				t.ID, message.Quote(v.Text))
		}
		return
	}
	unit := intendedUnit(values)
	for _, v := range values {
		_, err := spelling.Amount(v.Text, unit, []string{unit})
		if err == nil {
			_, err = syntax.ReadNumber(v.Text, unit) // also refuses 5.000
		}
		if u == asLength {
			_, err = spelling.Length(v.Text)
		}
		switch {
		case v.Kind == syntax.List:
			p.Reject(v, "term %q is used numerically, so it must be a single number or duration, not a list", t.ID)
		case err != nil:
			p.Reject(v, "term %q is used numerically, so its values must be durations or numbers with the same unit: %v", t.ID, err)
		case hasTwoMeanings(v):
			p.Reject(v, "term %q is used numerically, but the unit in %s is ambiguous; spell it out", t.ID, message.Quote(v.Text))
		}
	}
}

// isLabel reports whether a value only looks like a number, or a yes or no: it is in quotes, as "1.10", or
// begins with a zero, as 0600.
func isLabel(v syntax.Value) bool {
	if len(v.Text) > 1 && v.Text[0] == '0' && syntax.IsDigits(v.Text) {
		return true
	}
	return v.Quoted && (isYesOrNo(v) || syntax.IsDigits(strings.ReplaceAll(v.Text, ".", "")))
}

// isYesOrNo leaves out 1, 0, y and n, which are more often a number or a name.
func isYesOrNo(v syntax.Value) bool {
	_, err := spelling.Flag(v.Text)
	return err == nil && len([]rune(v.Text)) > 1
}

// hasTwoMeanings reports whether a value is like 500m: metres, minutes, months or millions.
func hasTwoMeanings(v syntax.Value) bool {
	_, err := spelling.Length(v.Text)
	_, ambiguous := errors.AsType[*spelling.Ambiguous](err)
	return ambiguous || withM().MatchString(v.Text)
}

var withM = lazy.Compile(`^[\d.,]+m$`)

func inferDuration(t *terms.Term, values []syntax.Value) bool {
	var all []terms.Duration
	for _, v := range values {
		d, err := spelling.Length(v.Text)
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

func inferQuantity(t *terms.Term, values []syntax.Value, unit string) bool {
	var all []terms.Number
	for _, v := range values {
		n, err := syntax.ReadNumber(v.Text, unit)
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
func unitOf(values []syntax.Value) (unit string) {
	for _, v := range values {
		m := withUnit().FindStringSubmatch(spelling.Word(v.Text))
		if m != nil && len(m[1]+m[2]) > len(unit) {
			unit = m[1] + m[2]
		}
	}
	return unit
}

// intendedUnit returns the unit to which values that do not agree should be converted: the first that is clearly a unit.
func intendedUnit(values []syntax.Value) string {
	for i, v := range values {
		unit := unitOf(values[i : i+1])
		if _, err := spelling.Number(v.Text); unit == "" || err == nil || hasTwoMeanings(v) {
			continue
		}
		if inferQuantity(&terms.Term{}, values, unit) { // no value would get an error, as with "5 dollars" and "3 million dollars"
			break
		}
		return unit
	}
	return unitOf(values)
}

// inferSet takes lists of capitals. Beside a list, one capital needs no brackets. Beside a capital,
// a misspelled one is a mistake, and makes no choice of the list.
func (p *Parser) inferSet(t *terms.Term, values []syntax.Value) bool {
	if !slices.ContainsFunc(values, func(v syntax.Value) bool { return v.Kind == syntax.List }) {
		return false
	}
	var items []syntax.Value
	for _, v := range values {
		items = append(items, v.AsList()...)
	}
	known := slices.AppendSeq(append(p.capitalWords(), model.Everyone), p.groups.names())
	isKnown := func(v syntax.Value) bool {
		p.AddWork(v.Pos, len(known))
		return slices.Contains(known, v.Text) || len(syntax.SameWords(v.Text, known)) > 0 ||
			slices.Contains(known, p.derived[nameKey(v.Text)])
	}
	isNear := func(v syntax.Value) bool { return isKnown(v) || p.isMisspelled(v, known) }
	if !slices.ContainsFunc(items, isKnown) || !syntax.Every(items, isNear) {
		return false
	}
	t.Kind = terms.KindSet
	for _, v := range items {
		t.Members = syntax.Union(t.Members, p.findCapitals(v)...)
	}
	return true
}

// inferChoice takes any values, each as it was first typed. Before format 2, a lone option gets another beside it.
func (p *Parser) inferChoice(t *terms.Term, values []syntax.Value) {
	t.Kind = terms.KindChoice
	keyOf := spelling.Key
	if p.Defaults.OwnWords {
		keyOf = spelling.ValueKey
	}
	seen := map[string]bool{}
	for _, v := range values {
		option := optionOf(v.Node, p.Defaults.OwnWords)
		if key := keyOf(option); !seen[key] {
			seen[key] = true
			t.Options = append(t.Options, option)
		}
	}
	switch {
	case len(t.Options) > 1, p.Defaults.OwnWords:
	case seen["none"]:
		t.Options = append(t.Options, "Some")
	default:
		t.Options = append(t.Options, "None")
	}
}

// optionOf returns a word, or a list of words, as the option of a choice.
func optionOf(n *syntax.Node, ownWords bool) string {
	empty := "None"
	if ownWords {
		empty = "[]"
	}
	items := syntax.NamesOf(n.Entries, func(e *syntax.Entry) string { return e.Value.Text })
	return cmp.Or(n.Text, strings.Join(items, ", "), empty)
}

// option reads the value of a choice.
func (p *Parser) option(t *terms.Term, v syntax.Value) string {
	if same, found := p.sameOption(t, v); found {
		return same
	}
	return p.Word(v)
}

// sameOption returns the one option that a value is, in the spelling of the term.
func (p *Parser) sameOption(t *terms.Term, v syntax.Value) (option string, found bool) {
	if v.Kind == syntax.Scalar && slices.Contains(t.Options, v.Text) {
		return v.Text, true
	}
	if !p.Defaults.OwnWords || v.Kind != syntax.Scalar && v.Kind != syntax.List {
		return "", false
	}
	p.AddWork(v.Pos, syntax.NodeWork*len(t.Options))
	key := spelling.ValueKey(optionOf(v.Node, true))
	same := slices.DeleteFunc(slices.Clone(t.Options), func(o string) bool { return spelling.ValueKey(o) != key })
	if len(same) != 1 {
		return "", false
	}
	return same[0], true
}

// warnOfSlips warns of inferred terms whose names differ by one typing mistake. Two such names are
// equal once a letter is left out of one or both, so not all pairs have to be compared.
func (p *Parser) warnOfSlips(all []*InferredTerm) {
	byShortened := map[string]*InferredTerm{}
	for _, t := range all {
		warned := false
		for _, shortened := range withoutOneLetter(spelling.Key(t.ID)) {
			first := byShortened[shortened]
			if first == nil {
				byShortened[shortened] = t
			} else if !warned && isSlip(first, t) {
				p.Doubt(t.name, "%s is read as a new term, separate from %s on line %d; if they are the same, use %s",
					message.Quote(t.name.Text), message.Quote(first.name.Text), first.name.Pos.Line, spelling.WriteText(first.name.Text))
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
func isSlip(a, b *InferredTerm) bool {
	setsA := func(text int) bool {
		_, found := slices.BinarySearch(a.texts, text)
		return found
	}
	if slices.ContainsFunc(b.texts, setsA) {
		return false
	}
	return edlib.OSADamerauLevenshteinDistance(spelling.Key(a.ID), spelling.Key(b.ID)) == 1
}

// warnOfLostZeros warns of a number such as 1.10, which can be the name of an article.
func (p *Parser) warnOfLostZeros(t *InferredTerm) {
	if t.Kind != terms.KindQuantity || t.Unit != "" {
		return
	}
	for _, v := range t.values {
		n, _ := syntax.ReadNumber(v.Text) // it has given the term its kind
		if strings.Contains(v.Text, ".") && strings.HasSuffix(v.Text, "0") && v.Text != spelling.WriteNumber(n) {
			p.DoubtNotation(v, "%s is read as the number %s; if it is a name, quote it: %[1]q", v.Text, n)
		}
	}
}
