package scenarios

import (
	"cmp"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// ReadNumber reads a number as a scenario file does: "5 000", "2,5", "5k", "12 million". One of the
// units may follow it. If the text has two meanings, as "1,500" has, the error names both. So it
// does for "5.000", which only a file reads as 5, with a warning.
func ReadNumber(t string, units ...string) (terms.Number, error) {
	n, err := spelling.Number(t, units...)
	if other, ok := spelling.Thousands(t); ok && err == nil {
		return 0, &spelling.Ambiguous{Written: t, Readings: [2]spelling.Reading{{Write: WriteNumber(n)}, {Write: other.String()}}}
	}
	return n, err
}

// WriteNumber writes a number so that it has one meaning in a file: 2.125 as "2.1250".
func WriteNumber(n terms.Number) string { return spelling.Unmistakable(n) }

// ReadWholeNumber reads a whole number, in the spellings of [ReadNumber]. "010" is ten.
func ReadWholeNumber(t string) (int64, error) { return spelling.Whole(t) }

// ReadFlag reads true or false, which can also be written yes or no, on or off, 1 or 0.
func ReadFlag(t string) (bool, error) { return spelling.Flag(t) }

// SplitRange returns the two ends of a range of quantities or of durations: "0..100", "0 to 100",
// "1-2 days". If the text is no range, both ends are the text.
func SplitRange(t string, kind terms.Kind) (from, to string, isRange bool, err error) {
	if from, to, isRange, err = spelling.NumberRange(t); kind == terms.KindDuration {
		from, to = spelling.LengthRange(t)
		err = nil
	}
	return from, to, isRange, err
}

// SplitComparison splits a test of a number or a length, such as "≥ 800 000", "max 600k" or "30d or
// more". If the text is a value alone, op is [terms.OpIn].
func SplitComparison(t string) (op terms.Op, value string) { return spelling.Comparison(t) }

// parseWord reads a word with the function parse, and reports its error.
func parseWord[T any](p *reader, v value, parse func(string) (T, error)) T {
	x, err := parse(p.word(v))
	if err != nil {
		p.reject(v, "%v", err)
	}
	return x
}

// bool reads true or false.
func (p *reader) bool(v value) bool { return parseWord(p, v, spelling.Flag) }

// checkTrue checks that a value is true or missing.
func (p *reader) checkTrue(v value) {
	if v.kind != null && !p.bool(v) {
		p.reject(v, "false is not allowed here; remove the key instead")
	}
}

// int64 reads a whole number.
func (p *reader) int64(v value) int64 { return parseWord(p, v, spelling.Whole) }

// wholeNumber reads a whole number. It must be at least "lowest", and at most a billion.
func (p *reader) wholeNumber(v value, lowest int64) int {
	const highest = 1_000_000_000
	n := p.int64(v)
	if n < lowest || n > highest {
		p.reject(v, "%d is out of range; expected a whole number from %d to %d", n, lowest, highest)
		return 0
	}
	return int(n)
}

// positive reads a whole number that must be at least 1.
func (p *reader) positive(v value) int { return p.wholeNumber(v, 1) }

// number reads a decimal number, which is stored exactly.
func (p *reader) number(v value) terms.Number { return p.amount(&terms.Term{}, v) }

// amount reads a number that counts what a term counts, so the term's unit or id may follow it. It
// warns of a number such as 5.000, unless the term's range leaves only one meaning.
func (p *reader) amount(t *terms.Term, v value) terms.Number {
	n := parseWord(p, v, func(s string) (terms.Number, error) { return spelling.Number(s, unitsOf(t)...) })
	other, doubtful := spelling.Thousands(v.text)
	if isPoints := strings.Contains(v.path, ".scores.") || strings.HasSuffix(v.path, ".walk_away"); isPoints && t.ID == "" {
		doubtful = doubtful && strings.HasSuffix(v.text, "0") // programs calculate points such as 1.125
	}
	// Somebody who writes 12.000 for a term that ends at 10000 more likely forgot the range than meant 12.
	large := t.ID != "" && (t.Max >= 1000*terms.One || n%terms.One == 0)
	if doubtful && n != 0 && (t.Min == t.Max || other >= t.Min && other <= t.Max || large) {
		p.doubtNotation(v, "the dot in %s is read as a decimal point; use %s if that is intended, or %s if not",
			v.text, WriteNumber(n), other)
	}
	return n
}

// warnOfList checks a value of a test, such as 2500,5000, for being meant as two values.
func (p *reader) warnOfList(t *terms.Term, v value, read terms.Value) {
	a, b, _ := strings.Cut(v.text, ",")
	allowed := func(digits string) bool {
		n, err := terms.ParseNumber(digits)
		return isDigits(digits) && err == nil && (digits == "0" || digits[0] != '0') && t.Fault(terms.Quantity(n)) == ""
	}
	if t.Kind == terms.KindQuantity && b != "" && allowed(a) && allowed(b) {
		p.doubtNotation(v, "the comma in %s is read as a decimal separator; use %s if that is intended, or [%s, %s] for a list",
			v.text, WriteNumber(read.Quantity), a, b)
	}
}

// unitsOf lists the words that may follow a number of a term: its unit and its id. Without a unit,
// a word that only counts is allowed too.
func unitsOf(t *terms.Term) []string {
	if t.Unit != "" {
		return []string{t.Unit, t.ID}
	}
	return []string{t.ID, "people", "persons", "soldiers", "troops", "men", "observers", "monitors", "prisoners", "hostages", "inhabitants", "votes", "seats", "points", "km"}
}

// float reads a decimal number near 1, and rounds it to a float64.
func (p *reader) float(v value) float64 {
	return float64(p.amount(&terms.Term{Max: 100 * terms.One}, v)) / float64(terms.One)
}

// readRange reads a range of numbers, such as 1..3 or "0 to 100". A single value counts as a range
// from this value to itself.
func readRange[T cmp.Ordered](p *parser, v value, read func(value) T) (least, most T) {
	from, to, _, err := spelling.NumberRange(p.word(v))
	if err != nil {
		p.reject(v, "%v", err)
	}
	return readEnds(p, v, from, to, read)
}

// readEnds reads the two ends of the range v.
func readEnds[T cmp.Ordered](p *parser, v value, from, to string, read func(value) T) (least, most T) {
	least, most = read(v.withText(from, v.pos)), read(v.withText(to, v.pos))
	if least > most {
		p.reject(v, "invalid range: %v is greater than %v; put the smaller value first", least, most)
	}
	return least, most
}
