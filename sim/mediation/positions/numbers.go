package positions

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

// Numbers and ranges are read as in a scenario file. This file adds what only a sheet has: a habit
// of writing thousands, and a unit and a step in the same cell.

var (
	commaThousands = grid.Pattern(`\d,\d{3}(,\d{3}|\.\d)`)
	dotThousands   = grid.Pattern(`\d\.\d{3}(\.\d{3}|,\d)`)
	oneGroup       = grid.Pattern(`^(-?[1-9]\d{0,2})([.,])(\d{3})($|[^\d.,].*)`)
	computed       = grid.Pattern(`^-?\d+[.,]\d{7,}$`)
	stepWords      = grid.Pattern(`(?i)^(.*[^,]),? (?:by|in steps of) ([$€£]?\p{Nd}.*)$`)
	leadingDash    = grid.Pattern(`(^|to )\p{Pd}([$€£]?\p{Nd})`)
	currencies     = strings.NewReplacer("$", "", "€", "", "£", "", "−", "-")
)

// plainSigns takes the currencies out of a number, and makes a dash before its digits a minus.
func plainSigns(s string) string { return currencies.Replace(withMinus(s)) }

func withMinus(s string) string {
	if !strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII && unicode.Is(unicode.Pd, r) }) {
		return s
	}
	return leadingDash().ReplaceAllString(s, "$1-$2")
}

// habit says what a number such as 1,500 means in a sheet. It lists the signs that stand between
// thousands. Without one, that number has two meanings, and is refused.
type habit string

const (
	bothThousands habit = ",."
	bothDecimal   habit = "decimal"
)

// habitOf looks for numbers that show the habit, such as 1,000,000.
func habitOf(cells []string) habit {
	switch comma, dot := slices.ContainsFunc(cells, commaThousands().MatchString), slices.ContainsFunc(cells, dotThousands().MatchString); {
	case comma && !dot:
		return ","
	case dot && !comma:
		return "."
	}
	return ""
}

func (h habit) read(s string, units ...string) (terms.Number, error) {
	s = strings.TrimSpace(plainSigns(strings.TrimSpace(s)))
	switch m := oneGroup().FindStringSubmatch(s); {
	case m != nil && h == bothDecimal:
		s = m[1] + "." + m[3] + "0" + m[4]
	case m != nil && strings.Contains(string(h), m[2]):
		s = m[1] + m[3] + m[4]
	case computed().MatchString(s): // a spreadsheet has divided
		n, _ := strconv.ParseFloat(strings.Replace(s, ",", ".", 1), 64)
		return rounded(n)
	}
	return scenarios.ReadNumber(s, units...)
}

func rounded(n float64) (terms.Number, error) {
	return terms.ParseNumber(strconv.FormatFloat(n, 'f', 6, 64))
}

// Stretch is a part of a range, with both ends included.
type Stretch struct {
	From, To, Step terms.Number // Step is 0 if it is not written
	Unit           string
}

// ReadStretch reads "0 to 9 km", "0 to 500 soldiers by 50" or "$50 to $100 billion". If the text is
// something else, the result is nil. An error is about one of its numbers.
func ReadStretch(s string) (*Stretch, error) { return habitOf([]string{s}).stretch(text.OneLine(s)) }

// cutUnit divides "9 km" into a number and its unit. A k belongs to the number, and a currency to
// the unit: "$5 billion" has the unit "billion $". number is "" if the text begins with none.
func cutUnit(s string) (number, unit string) {
	runes, end := []rune(withMinus(s)), 0
	digits := func(at int) (n int) {
		for at+n < len(runes) && unicode.IsDigit(runes[at+n]) {
			n++
		}
		return n
	}
	for end < min(3, len(runes)) && strings.ContainsRune("-−$€£", runes[end]) {
		end++
	}
	if digits(end) == 0 {
		return "", ""
	}
	for end += digits(end); end < len(runes); end += 1 + digits(end+1) {
		if n := digits(end + 1); !(n > 0 && strings.ContainsRune(".,_'’٬٫", runes[end]) || n == 3 && runes[end] == ' ' && !isCompound(runes[end+4:])) {
			break
		}
	}
	if end < len(runes) && unicode.ToLower(runes[end]) == 'k' && (end+1 == len(runes) || !unicode.IsLetter(runes[end+1])) {
		end++
	}
	number, unit = string(runes[:end]), string(runes[end:])
	if rest := []rune(strings.TrimSpace(unit)); len(rest) > 0 && (strings.ContainsRune(".,", rest[0]) || strings.ContainsRune("-–/:", rest[0]) && len(rest) > 1 && unicode.IsDigit(rest[1])) {
		return "", "" // a date, a time or a fraction
	}
	if i := strings.IndexAny(number, "$€£"); i >= 0 {
		unit += " " + string([]rune(number[i:])[0])
	}
	return number, strings.TrimSpace(unit)
}

// isCompound reports whether the digits before a text belong to a word, as in 155mm.
func isCompound(after []rune) bool { return len(after) > 0 && unicode.IsLetter(after[0]) }

func (h habit) stretch(s string) (x *Stretch, err error) {
	written, step := s, ""
	s = withMinus(s)
	if m := stepWords().FindStringSubmatch(s); m != nil {
		if number, _ := cutUnit(m[2]); number == m[2] {
			s, step = m[1], number
		}
	}
	low, high, isRange, _ := scenarios.SplitRange(strings.ReplaceAll(s, "-$", " to $"), terms.KindQuantity) // a word such as million is a unit here
	from, fromUnit := cutUnit(low)
	to, unit := cutUnit(high)
	if op, _ := scenarios.SplitComparison(high); !isRange || from == "" || to == "" || op != terms.OpIn || !strings.HasSuffix(unit, fromUnit) && currencies.Replace(fromUnit) != "" {
		return nil, nil
	}
	if count, size, spaced := strings.Cut(to, " "); spaced && unit != "" && len(size) == 3 && !strings.HasSuffix(size, "00") {
		return nil, fmt.Errorf("%s is ambiguous: write %s%s %s, or %[2]s %[3]s-%[4]s", grid.Quoted(high), count, size, unit)
	}
	if _, _, _, err := scenarios.SplitRange(currencies.Replace(from+" to "+to), terms.KindQuantity); err != nil { // 600 to 800k
		return nil, err
	}
	x = &Stretch{Unit: unit}
	for i, n := range []*terms.Number{&x.From, &x.To, &x.Step} {
		if number := []string{from, to, step}[i]; number != "" && err == nil {
			*n, err = h.read(number)
		}
	}
	if scaled, wrong := h.read(high); err == nil && wrong == nil && x.From > x.To { // 600k to 1 million
		x.To, x.Unit = scaled, fromUnit
	}
	if err == nil && (x.From > x.To || step != "" && x.Step <= 0) {
		err = fmt.Errorf("%s is not a range: write the smaller number first, and a step above 0", grid.Quoted(written))
	}
	return x, err
}
