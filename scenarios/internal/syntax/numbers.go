package syntax

import (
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
		return 0, &spelling.Ambiguous{Written: t, Readings: [2]spelling.Reading{{Write: spelling.WriteNumber(n)}, {Write: other.String()}}}
	}
	return n, err
}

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

// ParseWord reads a word with the function parse, and reports its error.
func ParseWord[T any](p *Reader, v Value, parse func(string) (T, error)) T {
	x, err := parse(p.Word(v))
	if err != nil {
		p.Reject(v, "%v", err)
	}
	return x
}

// Bool reads true or false.
func (p *Reader) Bool(v Value) bool { return ParseWord(p, v, spelling.Flag) }

// CheckTrue checks that a value is true or missing.
func (p *Reader) CheckTrue(v Value) {
	if v.Kind != Null && !p.Bool(v) {
		p.Reject(v, "false is not allowed here; remove the key instead")
	}
}

// Int64 reads a whole number.
func (p *Reader) Int64(v Value) int64 { return ParseWord(p, v, spelling.Whole) }

// WholeNumber reads a whole number. It must be at least "lowest", and at most a billion.
func (p *Reader) WholeNumber(v Value, lowest int64) int {
	const highest = 1_000_000_000
	n := p.Int64(v)
	if n < lowest || n > highest {
		p.Reject(v, "%d is out of range; expected a whole number from %d to %d", n, lowest, highest)
		return 0
	}
	return int(n)
}

// Positive reads a whole number that must be at least 1.
func (p *Reader) Positive(v Value) int { return p.WholeNumber(v, 1) }

// Number reads a decimal number, which is stored exactly.
func (p *Reader) Number(v Value) terms.Number { return p.Amount(&terms.Term{}, v) }

// Amount reads a number that counts what a term counts, so the term's unit or id may follow it. It
// warns of a number such as 5.000, unless the term's range leaves only one meaning.
func (p *Reader) Amount(t *terms.Term, v Value) terms.Number {
	n := ParseWord(p, v, func(s string) (terms.Number, error) { return spelling.Amount(s, t.Unit, UnitsOf(t)) })
	other, doubtful := spelling.Thousands(v.Text)
	if isPoints := strings.Contains(v.Path, ".scores.") || strings.HasSuffix(v.Path, ".walk_away"); isPoints && t.ID == "" {
		doubtful = doubtful && strings.HasSuffix(v.Text, "0") // programs calculate points such as 1.125
	}
	// Somebody who writes 12.000 for a term that ends at 10000 more likely forgot the range than meant 12.
	large := t.ID != "" && (t.Max >= 1000*terms.One || n%terms.One == 0)
	if doubtful && n != 0 && (t.Min == t.Max || other >= t.Min && other <= t.Max || large) {
		p.DoubtNotation(v, "the dot in %s is read as a decimal point; use %s if that is intended, or %s if not",
			v.Text, spelling.WriteNumber(n), other)
	}
	return n
}

// WarnOfList checks a value of a test, such as 2500,5000, for being meant as two values.
func (p *Reader) WarnOfList(t *terms.Term, v Value, read terms.Value) {
	a, b, _ := strings.Cut(v.Text, ",")
	allowed := func(digits string) bool {
		n, err := terms.ParseNumber(digits)
		return IsDigits(digits) && err == nil && (digits == "0" || digits[0] != '0') && t.Fault(terms.Quantity(n)) == ""
	}
	if t.Kind == terms.KindQuantity && b != "" && allowed(a) && allowed(b) {
		p.DoubtNotation(v, "the comma in %s is read as a decimal separator; use %s if that is intended, or [%s, %s] for a list",
			v.Text, spelling.WriteNumber(read.Quantity), a, b)
	}
}

// UnitsOf lists the words that may follow a number of a term: its unit and its id. Without a unit,
// a word that only counts is allowed too.
func UnitsOf(t *terms.Term) []string {
	if t.Unit != "" {
		return []string{t.Unit, t.ID}
	}
	return []string{t.ID, "people", "persons", "soldiers", "troops", "men", "observers", "monitors", "prisoners", "hostages", "inhabitants", "votes", "seats", "points", "km"}
}

// Float reads a decimal number near 1, and rounds it to a float64.
func (p *Reader) Float(v Value) float64 {
	return float64(p.Amount(&terms.Term{Max: 100 * terms.One}, v)) / float64(terms.One)
}
