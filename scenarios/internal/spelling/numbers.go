package spelling

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/lazy"
)

// Number reads a decimal number: "5 000", "2,5", "5k", "12 million", "5e3". One of the units may
// follow it. Any other word is an error, since it could change the size: "12 Millionen".
func Number(s string, units ...string) (terms.Number, error) { return Amount(s, "", units) }

// Amount is like [Number], for a term that is measured in a unit, which can be "". The error about any other
// unit names that one and advises no number, since a bare number would be read in the term's unit.
func Amount(s, termUnit string, units []string) (terms.Number, error) {
	if n, err := terms.ParseNumber(s); err == nil {
		return n, nil
	}
	x, err := exact(s, termUnit, units)
	if err != nil {
		return 0, err
	}
	if places, _ := x.FloatPrec(); places > 6 {
		return 0, fmt.Errorf("%s has more than six decimal places", quote(s))
	}
	return terms.ParseNumber(decimal(x))
}

// Whole reads a whole number, in the spellings of [Number]. "010" is ten.
func Whole(s string) (int64, error) {
	if n, err := strconv.ParseInt(strings.ReplaceAll(s, "_", ""), 10, 64); err == nil {
		return n, nil
	}
	x, err := exact(s, "", nil)
	if _, twoMeanings := err.(*Ambiguous); twoMeanings {
		return 0, err
	}
	if err != nil || !x.IsInt() {
		return 0, fmt.Errorf("%s is not a whole number", quote(s))
	}
	if !x.Num().IsInt64() {
		return 0, fmt.Errorf("%s has too many digits", quote(s))
	}
	return x.Num().Int64(), nil
}

// oneGroup matches a number whose only point or comma can be a decimal sign, or stand between
// thousands.
var oneGroup = lazy.Compile(`^(-?[1-9]\d{0,2})[.,](\d{3})$`)

// Thousands returns the other meaning of a number such as "5.000", which [Number] reads as 5.
func Thousands(s string) (other terms.Number, ok bool) {
	m := oneGroup().FindStringSubmatch(s)
	if m == nil {
		return 0, false
	}
	other, err := terms.ParseNumber(m[1] + m[2])
	return other, err == nil
}

// Unmistakable writes a number so that it has one meaning: 2.125 as 2.1250.
func Unmistakable(n terms.Number) string { return unmistakable(n.String()) }

func unmistakable(number string) string {
	if oneGroup().MatchString(number) {
		return number + "0"
	}
	return number
}

// decimal writes a number that has a last decimal place.
func decimal(x *big.Rat) string {
	places, _ := x.FloatPrec()
	return x.FloatString(places)
}

// scales has the words that multiply a number.
var scales = map[string]int64{
	"hundred": 100, "k": 1e3, "thousand": 1e3, "lakh": 1e5, "million": 1e6, "millions": 1e6, "mn": 1e6, "mln": 1e6, "mio": 1e6,
	"crore": 1e7, "billion": 1e9, "bn": 1e9, "trillion": 1e12,
}

// numberWords has the numbers from 0 to 20, each at its index.
var numberWords = strings.Fields(`zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen
	sixteen seventeen eighteen nineteen twenty`)

// inWords returns the value of a word such as "two" or "sixty", or -1.
func inWords(word string) int {
	if tens := slices.Index([]string{"thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety"}, word); tens >= 0 {
		return 30 + 10*tens
	}
	return slices.Index(numberWords, word)
}

// numeral matches a sign, digits with what stands between them (or a word), an exponent, and the rest.
var numeral = lazy.Compile(`^([-+]?) ?([.,]?\d(?:[\d_.,' ]*\d)?|[a-z]+\b)\.?(?:e([-+]?\d{1,2})\b)? ?(.*)$`)

// exact reads a number, its scale and its unit.
func exact(s, termUnit string, units []string) (*big.Rat, error) {
	m := numeral().FindStringSubmatch(tidy(s[:min(len(s), maxBytes)]))
	var values []*big.Rat
	if m != nil && len(s) <= maxBytes {
		values = readings(m[2])
	}
	if len(values) == 0 {
		return nil, fmt.Errorf("%s is not a number", quote(s))
	}
	factor, _ := new(big.Rat).SetString(m[1] + "1e" + cmp.Or(m[3], "0"))
	isUnit := func(word string) bool {
		return word == "" || slices.ContainsFunc(units, func(unit string) bool {
			return unit != "" && strings.TrimSuffix(tidy(unit), "s") == strings.TrimSuffix(word, "s")
		})
	}
	word, rest, _ := strings.Cut(m[4], " ")
	scale := scales[strings.TrimSuffix(word, ".")]
	if word == "m" && strings.Contains(s, "M") {
		scale = 1e6 // a small m is also metres and minutes
	}
	switch {
	case isUnit(m[4]):
	// If the unit counts in millions itself, "12 million" could be 12 or 12000000.
	case scale > 0 && isUnit(rest) && !slices.ContainsFunc(units, hasScale):
		factor.Mul(factor, big.NewRat(scale, 1))
	case termUnit != "":
		return nil, otherUnit(s, m[4], termUnit)
	case len(values) == 1 && m[4] == "m" && m[3] == "":
		x := values[0].Mul(values[0], factor)
		return nil, &Ambiguous{s, [2]Reading{{decimal(new(big.Rat).Mul(x, big.NewRat(1e6, 1))), "millions"}, {unmistakable(decimal(x)), "a unit"}}}
	default:
		return nil, fmt.Errorf("%s is not a number; use digits only, with no suffix", quote(s))
	}
	for _, x := range values {
		x.Mul(x, factor)
	}
	if len(values) > 1 {
		return nil, &Ambiguous{s, [2]Reading{{Write: unmistakable(decimal(values[0]))}, {Write: decimal(values[1])}}}
	}
	return values[0], nil
}

// otherUnit returns the error about a number whose suffix is not the unit of its term.
func otherUnit(s, suffix, termUnit string) error {
	problem := fmt.Sprintf("%s is not in the term's unit; convert it to %s", quote(s), termUnit)
	if suffix == "m" && !hasScale(termUnit) {
		problem += `, or write "million" if "m" means that`
	}
	return errors.New(problem)
}

// hasScale reports whether a unit such as "million dollars" has a word that multiplies.
func hasScale(unit string) bool {
	return slices.ContainsFunc(strings.FieldsFunc(tidy(unit), func(r rune) bool { return r < 'a' || r > 'z' }), func(word string) bool {
		return scales[strings.TrimSuffix(word, "s")] > 0
	})
}

// notations match digits with a decimal point, and digits with a decimal comma. Groups have three
// digits or, as in India, two before the last three.
var notations = []lazy.Regexp{
	lazy.Compile(`^(\d*|[1-9]\d{0,2}(?:(?:,\d{3})+|(?:[' ]\d{3})+)|[1-9]\d?(?:,\d\d)+,\d{3})(?:\.(\d+))?$`),
	lazy.Compile(`^(\d*|[1-9]\d{0,2}(?:(?:\.\d{3})+|(?:[' ]\d{3})+))(?:,(\d+))?$`),
}

// readings returns what digits or a word can mean: nothing, one number, or two, the smaller first.
func readings(digits string) (all []*big.Rat) {
	if n := inWords(digits); n >= 0 {
		return []*big.Rat{big.NewRat(int64(n), 1)}
	}
	for _, notation := range notations {
		if m := notation().FindStringSubmatch(strings.ReplaceAll(digits, "_", "")); m != nil && digits != "" {
			whole := strings.Map(func(r rune) rune {
				if r < '0' {
					return -1
				}
				return r
			}, m[1])
			x, _ := new(big.Rat).SetString("0" + whole + "." + m[2] + "0")
			all = append(all, x)
		}
	}
	slices.SortFunc(all, (*big.Rat).Cmp)
	return slices.CompactFunc(all, func(a, b *big.Rat) bool { return a.Cmp(b) == 0 })
}

// NumberRange splits a range of numbers, as [Range] does. "1 to 5 million" has two meanings.
func NumberRange(s string, units ...string) (from, to string, isRange bool, err error) {
	from, to, isRange = Range(s)
	m := numeral().FindStringSubmatch(tidy(to))
	if !isRange || m == nil || m[4] == "" {
		return from, to, isRange, nil
	}
	alone, err1 := Number(from, units...)
	scaled, err2 := Number(from+" "+strings.TrimLeft(Word(to), "0123456789.,'’ -"), units...)
	most, err3 := Number(to, units...)
	if err1 == nil && err2 == nil && err3 == nil && alone != scaled && scaled <= most {
		end := ".." + Unmistakable(most)
		err = &Ambiguous{s, [2]Reading{{Write: Unmistakable(alone) + end}, {Write: Unmistakable(scaled) + end}}}
	}
	return from, to, true, err
}
