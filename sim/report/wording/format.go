package wording

import (
	"regexp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/text"
)

// This file folds the results of a run with many plans.

// MostUnfolded is the greatest number of plans for which each plan has its own result.
const MostUnfolded = overview.MostNamed

// Value writes the value of a term: "yes", "10,000 people", "30 days", "London and Paris".
func (w Words) Value(term string, v terms.Value) string {
	t := w.Charter.Term(term)
	switch {
	case v.Kind == terms.KindFlag && v.Flag:
		return "yes"
	case v.Kind == terms.KindFlag:
		return "no"
	case v.Kind == terms.KindDuration:
		return Span(v.Duration)
	case v.Kind == terms.KindSet && len(v.Set) == 0:
		return "nobody"
	case v.Kind == terms.KindSet:
		return text.Join(slices.Sorted(slices.Values(w.Names(v.Set))), "and") // the set has the order of the ids
	case v.Kind == terms.KindQuantity && t != nil && t.Unit != "" && !strings.EqualFold(t.Unit, w.Term(term)):
		return w.Amount(term, v) + " " + unit(text.OneLine(t.Unit), v.Quantity)
	case v.Kind == terms.KindQuantity:
		return w.Amount(term, v)
	case t != nil:
		return text.OneLine(t.Label(v))
	}
	return text.OneLine(v.String())
}

// countable matches a unit whose first word is plainly a plural: "ships", "ships a month".
var countable = regexp.MustCompile(`^([a-z]{2,}[^aeiosu\W]|[a-z]{2,}[^chiosxz\W]e)s\b`)

// unit returns a unit as it follows a number: "1 ship", "2 ships".
func unit(name string, n terms.Number) string {
	if n == terms.One {
		return countable.ReplaceAllString(name, "$1")
	}
	return name
}

// Amount writes the value of a term as [Words.Value] does, but a quantity without its unit.
func (w Words) Amount(term string, v terms.Value) string {
	if v.Kind != terms.KindQuantity {
		return w.Value(term, v)
	}
	if t := w.Charter.Term(term); t != nil && t.Unit == "" && t.Min >= terms.Int(1900) && t.Max <= terms.Int(2200) {
		return v.String() // a year
	}
	return Number(v.Quantity)
}

// Number writes a number with separators: "12,500.25".
func Number(n terms.Number) string {
	s := n.String()
	end := strings.IndexByte(s+".", '.')
	for i := end - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// Sentence ends a text with a full stop. If the text already ends with ".", "!" or "?", perhaps
// before a quotation mark, it adds nothing.
func Sentence(s string) string {
	s = text.Fold(s)
	if inner := strings.TrimRight(s, "\"”"); s == "" || strings.ContainsAny(inner[max(0, len(inner)-1):], ".!?") {
		return s
	}
	return s + "."
}

// Clean returns a text, such as a title in a scenario file, as one line without control characters.
func Clean(s string) string { return text.OneLine(s) }

// Paragraphs splits a text at its empty lines, and makes one line of each part: see [Clean].
func Paragraphs(s string) []string {
	all := []string{}
	for _, part := range strings.Split(strings.ReplaceAll(s, "\r\n", "\n"), "\n\n") {
		if part = text.OneLine(part); part != "" {
			all = append(all, part)
		}
	}
	return all
}
