// Package meaning tells whether two values of a term are spellings of the same thing. It never decides a vote, and knows nothing of runs.
// This package serves the parley command. To read a report, use [github.com/parley-sim/parley/sim/report].
package meaning

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// Meaning is the same for two spellings of a duration, or of a number with the same unit.
type Meaning struct {
	amount string // "" if the words begin with none
	rest   string
}

func lazily(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

var (
	// unclear matches what need not be the amount that it seems to be: "0600 hours", "5.000".
	unclear   = lazily(`^(0\d|-?[1-9]\d{0,2}\.\d{3}(\D|$))`)
	thousands = lazily(`^(-?[1-9]\d{0,2}),(\d{3}([^\d,.]|$))`)
	token     = lazily(`(\d([\d.,_']*\d)?|\pL+) *`)
)

// mostTokens is how many numbers and words an amount can consist of.
const mostTokens = 6

// Read splits some words into the amount with which they begin, and the rest.
func Read(words string) Meaning {
	if unclear().MatchString(words) {
		return Meaning{rest: words}
	}
	words = thousands().ReplaceAllString(words, "$1$2")
	for _, span := range slices.Backward(token().FindAllStringIndex(words, mostTokens)) {
		amount, rest := strings.TrimSpace(words[:span[1]]), words[span[1]:]
		if n, err := scenarios.ReadNumber(amount); err == nil {
			return Meaning{n.String(), rest}
		}
		canBeMetres := strings.TrimLeftFunc(amount, func(r rune) bool { return !unicode.IsLetter(r) }) == "m"
		if d, err := scenarios.ReadLength(amount); err == nil && !canBeMetres {
			return Meaning{d.String(), rest}
		}
	}
	return Meaning{rest: words}
}

// Keys caches the keys of values, by their words.
type Keys map[string]string

// Of returns a key that is never empty, and is equal for values with the same [Meaning].
// It also ignores case, spaces, thousands separators, the plural of a unit, and how yes and no are written.
func (k Keys) Of(v terms.Value) string {
	if v.Kind != terms.KindChoice {
		return string(v.Kind) + ":" + v.String()
	}
	if k[v.Choice] == "" {
		m := Read(strings.ToLower(textfile.Plain(v.Choice)))
		if flag, err := scenarios.ReadFlag(v.Choice); err == nil && m.amount == "" {
			m.rest = strconv.FormatBool(flag)
		} else if m.amount != "" && len(m.rest) > len("ms") {
			m.rest = strings.TrimSuffix(m.rest, "s")
		}
		k[v.Choice] = m.amount + "|" + textfile.Fold(m.rest)
	}
	return k[v.Choice]
}
