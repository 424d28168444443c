package wording

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// A story can round a time, or call two things by one title. The words of a draft must not.

// Exact returns Words that name plans and steps by their ids, and add the id to a title that is used twice.
func (w Words) Exact() Words {
	c := *w.Charter
	c.Capitals = slices.Clone(c.Capitals)
	for i, name := range usedTwice(terse.Each(c.Capitals, func(x terms.Capital) string { return cmp.Or(x.Name, x.ID) })) {
		c.Capitals[i].Name = name + " (" + c.Capitals[i].ID + ")"
	}
	if !c.Rules().HasOpenAgenda() && !areNamedByID(c.Terms) { // an open agenda has no titles
		c.Terms = slices.Clone(c.Terms)
		for i, name := range usedTwice(terse.Each(c.Terms, func(t terms.Term) string { return w.nameOfTerm(t.ID, &t) })) {
			c.Terms[i].Title = name + " (" + c.Terms[i].ID + ")"
		}
		for i := range c.Terms {
			c.Terms[i].Titles = exactTitles(&c.Terms[i])
		}
	}
	w.Charter, w.Ids = &c, true
	return w
}

func exactTitles(t *terms.Term) []string {
	if len(t.Titles) == 0 {
		return nil
	}
	titles := terse.Each(t.Options, func(option string) string { return t.Label(terms.Choice(option)) })
	for i, title := range usedTwice(titles) {
		titles[i] = title + " (" + t.Options[i] + ")"
	}
	return titles
}

// usedTwice returns the names that read like another one, by their indexes.
func usedTwice(names []string) map[int]string {
	seen, twice := map[string]int{}, map[int]string{}
	for i, name := range terse.Each(names, text.OneLine) {
		if other, isUsed := seen[name]; isUsed {
			twice[other], twice[i] = name, name
		}
		seen[name] = i
	}
	return twice
}

// ExactText quotes those words of an open agenda that would lose a character, hide where the value begins,
// or pass for a provision.
func (w Words) ExactText(settings []terms.Setting) []terms.Setting {
	if !w.Charter.Rules().HasOpenAgenda() {
		return settings
	}
	losesCharacters := func(words string) bool { return text.OneLine(words) != strings.Join(strings.Fields(words), " ") }
	all := slices.Clone(settings)
	for i, x := range all {
		name := text.OneLine(x.Term)
		if losesCharacters(x.Term) || strings.Contains(name, ": ") || strings.HasPrefix(name, provisionMark) {
			all[i].Term = strconv.Quote(x.Term)
		}
		if losesCharacters(x.Value.Choice) {
			all[i].Value.Choice = strconv.Quote(x.Value.Choice)
		}
	}
	return all
}

// exactID quotes an id that could be read as a part of the sentence.
func exactID(id string) string {
	if strings.Contains(id, " ") || text.OneLine(id) != id {
		return strconv.Quote(id)
	}
	return id
}

// exactly is [Words.When] with the seconds, if there are any.
func (w Words) exactly(at terms.Instant) string {
	return w.dayAndClock(at, "15:04"+terse.Only(w.local(at).Second() != 0, ":05"))
}

func (w Words) exactEnd(at terms.Instant) string {
	if w.isMidnight(at) {
		return w.Until(at)
	}
	return w.exactly(at)
}

// exactCondition is [Words.Condition] with brackets wherever the reach of a word could be in doubt.
func (w Words) exactCondition(c terms.Condition) string {
	parts, join := c.All, " and "
	if len(c.Any) > 0 {
		parts, join = c.Any, " or "
	}
	if len(parts) == 0 {
		if w.UsesIDs() {
			c.Plan, c.To, c.Violated = exactID(c.Plan), exactID(c.To), exactID(c.Violated)
		}
		return w.Condition(c)
	}
	clauses := terse.Each(parts, func(x terms.Condition) string {
		return bracketed(w.exactCondition(x), len(parts) > 1 && (x.Not || len(x.All)+len(x.Any) > 0))
	})
	return terse.Only(c.Not, "it is not true that ") + bracketed(strings.Join(clauses, join), c.Not)
}

// exactRule does the same for [Words.Rule].
func (w Words) exactRule(r terms.Rule) string {
	join, isList := map[terms.RuleKind]string{terms.RuleAll: ", and ", terms.RuleAny: ", or "}[r.Kind]
	if !isList {
		return w.Rule(r)
	}
	clauses := terse.Each(r.Rules, func(x terms.Rule) string { return bracketed(w.exactRule(x), len(x.Rules) > 0) })
	if len(r.Among) == 0 {
		return strings.Join(clauses, join)
	}
	return "(" + strings.Join(clauses, join) + ") among " + w.community(r.Among)
}

// areNamedByID reports whether all terms and values are shown as their ids, so that no two can look alike.
func areNamedByID(all []terms.Term) bool {
	isRewritten := func(r rune) bool { return r <= ' ' || r > '~' || r == '.' }
	for i := range all {
		t := &all[i]
		if t.Title != "" || t.Titles != nil || strings.ContainsFunc(t.ID, isRewritten) {
			return false
		}
	}
	return true
}
