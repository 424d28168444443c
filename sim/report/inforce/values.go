package inforce

import (
	"slices"

	"github.com/parley-sim/parley/node/agreed"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/meaning"
)

// Drafts returns the draft of a version of a plan, or nil if it is not known.
type Drafts func(plan string, version int) *terms.Draft

// comparer finds the terms on which two agreements differ.
type comparer struct {
	drafts   Drafts
	byTerm   func(a, b string) int
	meanings map[string]meaning.Meaning // a cache, since each value is compared with those of all other agreements
}

func newComparer(charter *terms.Charter, drafts Drafts) *comparer {
	return &comparer{drafts, agreed.TermOrder(charter), map[string]meaning.Meaning{}}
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

func (c *comparer) meaningOf(words string) meaning.Meaning {
	if _, isKnown := c.meanings[words]; !isKnown {
		c.meanings[words] = meaning.Read(words)
	}
	return c.meanings[words]
}
