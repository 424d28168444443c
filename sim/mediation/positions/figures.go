package positions

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/grid"
)

// This file finds the numbers among positions in words.

// figure is a cell that is a number, or that has limits on one.
type figure struct {
	bounds  []bound      // nil for a number alone
	n       terms.Number // that number, or that of the first bound
	written string       // the same with its unit, as the cell has it
	unit    string
	doubt   error // "4,500" has two meanings, and has been read as thousands
}

// figures reads the cells of one row.
type figures struct {
	habit
	scaled bool // "million" belongs to the number, and not to the unit
}

// plainUnit matches what can follow a number: a few words, and no remark or second number.
var plainUnit = grid.Pattern(`^(?:[^\s\p{Nd},;:()+][^\s,;:()+]*(?: |$)){0,4}$`)

// read reads "40 bcm", "at least 60%" or "refuses more than ten years".
func (r *figures) read(cell string) (f figure, ok bool) {
	const longest = 100
	if len(cell) > longest {
		return f, false
	}
	number := func(lower string) (terms.Number, error) {
		written := lower
		if at := strings.Index(strings.ToLower(cell), lower); at >= 0 && len(strings.ToLower(cell)) == len(cell) {
			written = cell[at : at+len(lower)]
		}
		next, ok := r.number(written)
		if !ok || !areOneUnit(f.unit, next.unit) {
			return 0, errNoBound
		}
		f.written, f.unit, f.doubt = cmp.Or(f.written, written), cmp.Or(f.unit, next.unit), cmp.Or(f.doubt, next.doubt)
		return next.n, nil
	}
	s := stanceOf(strings.TrimSuffix(key(cell), "."))
	bounds, err := boundsIn(s, number)
	if err == nil {
		f.bounds, f.n = bounds, bounds[0].n
		return f, true
	}
	if op, _ := scenarios.SplitComparison(s.rest); op != terms.OpIn {
		return figure{}, false
	}
	return r.number(strings.TrimSuffix(cell, "."))
}

var perCent = grid.Pattern(`(?i)^per ?cent\b`)

// number reads a number and its unit.
func (r *figures) number(written string) (f figure, ok bool) {
	number, unit := cutUnit(written)
	if number == "" { // "ten years"
		number, unit, _ = strings.Cut(written, " ")
	}
	if scale, rest, _ := strings.Cut(unit, " "); r.scaled && scale != "" {
		if _, err := bothThousands.read(number + " " + scale); err == nil {
			number, unit = number+" "+scale, rest
		}
	}
	f = figure{written: written, unit: perCent().ReplaceAllString(unit, "%")}
	n, err := r.habit.read(number)
	if err != nil {
		f.doubt = err
		n, err = bothThousands.read(number)
	}
	f.n = n
	return f, err == nil && plainUnit().MatchString(f.unit) && !hasComparison(written)
}

// hasComparison reports whether a number is more than a number: "50% or more", "50% max".
func hasComparison(written string) bool {
	words := strings.Fields("0 " + written)
	op, _ := scenarios.SplitComparison(written)
	swapped, _ := scenarios.SplitComparison(words[len(words)-1] + " 0")
	return op != terms.OpIn || swapped != terms.OpIn
}

// areOneUnit reports whether two numbers count the same. One of them can leave its unit out.
func areOneUnit(a, b string) bool {
	return a == "" || b == "" || strings.TrimSuffix(key(a), "s") == strings.TrimSuffix(key(b), "s")
}

// hasScale reports whether a unit begins with a word such as "million".
func hasScale(unit string) bool {
	scale, _, _ := strings.Cut(unit, " ")
	_, err := scenarios.ReadNumber("1 " + scale)
	return scale != "" && err == nil
}

// bareNumber reports whether a value is digits and a unit. "Two states" is no number: it names an idea.
func bareNumber(value string) (unit string, is bool) {
	number, unit := cutUnit(value)
	return unit, number != "" && plainUnit().MatchString(unit)
}

var numberAndUnit = grid.Pattern(`([$€£]?)\p{Nd}[\p{Nd}.,]*[ -]?(%|\pL*)`)

// unitsIn returns what each number in some words counts: the currency before it, or the word after it.
func unitsIn(words string) []string {
	const most = 10
	units := terse.Each(numberAndUnit().FindAllStringSubmatch(words, most), func(m []string) string { return cmp.Or(m[1], strings.TrimSuffix(m[2], "s")) })
	slices.Sort(units)
	return slices.Compact(units)
}

// isDoubtful reports whether the bounds under a heading Red line can name either side. "At most 50" is what the
// party takes, but "over 50" can be what it needs or what it refuses.
func isDoubtful(bounds []bound) bool {
	return slices.ContainsFunc(bounds, func(b bound) bool { return b.hasTwoMeanings || b.word == "" && !b.isInclusive() })
}

// excludes reports whether some bounds, as limits, rule out a number.
func excludes(bounds []bound, n terms.Number) bool {
	return slices.ContainsFunc(bounds, func(b bound) bool { return !b.accepts && b.holds(n) == b.refuses })
}

func hasDigit(s string) bool { return strings.ContainsFunc(s, unicode.IsDigit) }
