package inforce

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// Drafts returns the draft of a version of a plan, or nil if it is not known.
type Drafts func(plan string, version int) *terms.Draft

// comparer finds the terms on which two agreements differ.
type comparer struct {
	drafts   Drafts
	byTerm   func(a, b string) int
	meanings map[string]meaning // a cache, since each value is compared with those of all other agreements
}

func newComparer(charter *terms.Charter, drafts Drafts) *comparer {
	return &comparer{drafts, termOrder(charter), map[string]meaning{}}
}

func (c *comparer) differingTerms(a, b *terms.PlanView) (ids []string) {
	for _, s := range a.Terms {
		differs := func(other terms.Setting) bool { return other.Term == s.Term && !c.isSame(s.Value, other.Value) }
		if !slices.ContainsFunc(b.Terms, differs) {
			continue
		}
		if areOwnLengths := c.isLengthOf(a, s.Term) && c.isLengthOf(b, s.Term); !areOwnLengths {
			ids = append(ids, s.Term)
		}
	}
	slices.SortFunc(ids, c.byTerm)
	return ids
}

// isLengthOf reports whether a term says how long an agreement lasts.
func (c *comparer) isLengthOf(v *terms.PlanView, term string) bool {
	d := c.drafts(v.ID, v.Version)
	return d != nil && slices.ContainsFunc(d.Lifetimes(), func(l terms.Lifetime) bool { return l.Term == term })
}

func (c *comparer) replaces(later, earlier *terms.PlanView) bool {
	d := c.drafts(later.ID, later.Version)
	return d != nil && slices.Contains(d.Replaces, earlier.ID)
}

func (c *comparer) isSame(a, b terms.Value) bool {
	areWords := a.Kind == terms.KindChoice && b.Kind == terms.KindChoice
	return a.Equal(b) || areWords && c.meaningOf(a.Choice) == c.meaningOf(b.Choice)
}

func (c *comparer) meaningOf(words string) meaning {
	if _, isKnown := c.meanings[words]; !isKnown {
		c.meanings[words] = readMeaning(words)
	}
	return c.meanings[words]
}

// meaning is the same for two spellings of a duration, or of a number with the same unit.
type meaning struct {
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

func readMeaning(words string) meaning {
	if unclear().MatchString(words) {
		return meaning{rest: words}
	}
	words = thousands().ReplaceAllString(words, "$1$2")
	for _, span := range slices.Backward(token().FindAllStringIndex(words, mostTokens)) {
		amount, rest := strings.TrimSpace(words[:span[1]]), words[span[1]:]
		if n, err := scenarios.ReadNumber(amount); err == nil {
			return meaning{n.String(), rest}
		}
		canBeMetres := strings.HasSuffix(amount, "m")
		if d, err := scenarios.ReadLength(amount); err == nil && !canBeMetres {
			return meaning{d.String(), rest}
		}
	}
	return meaning{rest: words}
}
