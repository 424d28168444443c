package feasible

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// ValueIn returns the value of a term in a text, or nil if the text does not set the term.
func ValueIn(text []terms.Setting, term string) *terms.Value {
	for i := range text {
		if text[i].Term == term {
			return &text[i].Value
		}
	}
	return nil
}

// With returns a copy of a text in which a term has another value or, for nil, none. Like the terms
// of a plan, it is sorted by id.
func With(text []terms.Setting, term string, v *terms.Value) []terms.Setting {
	text = slices.DeleteFunc(slices.Clone(text), func(x terms.Setting) bool { return x.Term == term })
	if v == nil {
		return text
	}
	at, _ := slices.BinarySearchFunc(text, term, func(x terms.Setting, id string) int { return cmp.Compare(x.Term, id) })
	return slices.Insert(text, at, terms.Setting{Term: term, Value: *v})
}

// SameValue compares two values, each of which can be missing.
func SameValue(a, b *terms.Value) bool { return a == b || a != nil && b != nil && a.Equal(*b) }

// PartyOf returns what the file says about a capital. It is never nil.
func PartyOf(s *model.Scenario, capital string) *model.Party {
	for i := range s.Parties {
		if s.Parties[i].Capital == capital {
			return &s.Parties[i]
		}
	}
	return &model.Party{Capital: capital}
}

// Alphabetical returns capitals in the order of their names, which favours none of them.
func Alphabetical(c *terms.Charter, ids []string) []string {
	key := make(map[string]string, len(ids))
	for _, id := range ids {
		key[id] = strings.ToLower(c.Name(id))
	}
	return slices.SortedFunc(slices.Values(ids), func(a, b string) int { return cmp.Or(cmp.Compare(key[a], key[b]), cmp.Compare(a, b)) })
}

// BrokenLinks returns the links between articles that a text breaks. The vote ignores them, but
// such a text is no deal.
func BrokenLinks(s *model.Scenario, text []terms.Setting) (all []model.Requirement) {
	for _, link := range s.Requirements {
		if policy.AllHold(link.If, text) && !policy.AllHold(link.Then, text) {
			all = append(all, link)
		}
	}
	return all
}
