package scenarios

import (
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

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
			p.doubt(v, "%s is read as the number %s; if it is a name, quote it: %[1]q", v.text, n)
		}
	}
}
