package tabled

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/text"
)

// cutTerms leaves the articles that the version refers to.
func (t *Table) cutTerms(s *model.Scenario) {
	whole, taken, untabled := s.Charter.Terms, ids{}, 0
	for _, x := range whole {
		taken[x.ID] = t.shown.has(name{term: x.ID})
	}
	for _, p := range s.Plans { // a step cannot have the id of a term
		for _, step := range p.Draft.Steps {
			taken[step.ID] = true
		}
	}
	s.Charter.Terms = nil
	placeholders := map[string]int{}
	for _, x := range whole {
		article := name{term: x.ID}
		if !t.needed.has(article) {
			continue
		}
		neutralOptions := t.cutOptions(&x, placeholders)
		t.cutDomain(&x)
		x.Durations = slices.DeleteFunc(slices.Clone(x.Durations), func(d terms.Duration) bool { return !t.needed.has(nameOf(x.ID, terms.Span(d))) })
		slices.SortFunc(x.Durations, func(a, b terms.Duration) int { return cmp.Compare(a.Nominal(), b.Nominal()) })
		if t.shown.has(article) {
			x.ID = taken.shown(x.ID, x.Title)
		} else {
			untabled++
			why := t.whyUnnamed(article)
			x.Title, x.Unit = neutralTitle(why, "article", untabled), ""
			x.ID = taken.free(fmt.Sprint(why, "-", untabled))
			t.neutral.put(name{term: x.ID})
		}
		for _, option := range neutralOptions {
			t.neutral.put(name{x.ID, option})
		}
		t.ids[article] = x.ID
		s.Charter.Terms, t.terms = append(s.Charter.Terms, x), append(t.terms, withTwoOptions(x))
	}
}

// cutOptions leaves the options that the version refers to. They stand in the order in which it meets
// them, since that of the file can come from the columns of others. Those without a name come last,
// and it returns their new ids. placeholders counts each kind across all terms, since two values with one number would seem equal.
func (t *Table) cutOptions(x *terms.Term, placeholders map[string]int) (neutral []string) {
	whole, taken := *x, ids{}
	var named, unnamed []string
	for _, option := range whole.Options {
		switch value := (name{x.ID, option}); {
		case t.shown.has(value):
			named, taken[option] = append(named, option), true
		case t.needed.has(value):
			unnamed = append(unnamed, option)
		}
	}
	asMet := func(a, b string) int { return t.needed[name{x.ID, a}] - t.needed[name{x.ID, b}] }
	slices.SortFunc(unnamed, asMet)
	slices.SortFunc(named, asMet)
	x.Options, x.Titles = nil, nil
	for i, option := range slices.Concat(named, unnamed) {
		title := whole.Label(terms.Choice(option))
		for _, own := range t.own.Written[x.ID] {
			if isSpelling(own, title) && !t.isKeptOut(x.ID) {
				title = own
			}
		}
		id := ""
		if i >= len(named) {
			why := t.whyUnnamed(name{x.ID, option})
			placeholders[why]++
			n := placeholders[why]
			id, title = taken.free(fmt.Sprint(why, "-", n)), neutralTitle(why, "value", n)
		} else {
			id = taken.shown(option, title)
		}
		t.ids[name{x.ID, option}] = id
		x.Options, x.Titles = append(x.Options, id), append(x.Titles, title)
	}
	if slices.Equal(x.Options, x.Titles) {
		x.Titles = nil
	}
	return x.Options[len(named):]
}

// isSpelling reports whether an import takes two cells for one value, which it then spells as the first does.
func isSpelling(a, b string) bool {
	plain := func(s string) string { return norm.NFC.String(text.OneLine(textfile.Plain(s))) }
	return strings.EqualFold(plain(a), plain(b))
}

// dropUnits takes the unit from a range that is not tabled, unless it is the reader's own: an import can take any
// words after a number for it, from any party's cell. Call it before the reader's position is shown.
func (t *Table) dropUnits(s *model.Scenario) {
	s.Charter.Terms = terse.Each(s.Charter.Terms, func(x terms.Term) terms.Term {
		isInPosition := slices.ContainsFunc(t.position, func(own terms.Setting) bool { return own.Term == x.ID })
		isOwn := hasUnit(t.own, &x) || isInPosition && t.own.Written[x.ID] == nil // no cell gave that position
		isKnown := isOwn || t.shown.has(name{term: x.ID})
		if !isKnown || slices.Contains(t.private.units, x.ID) {
			x.Unit = ""
		}
		return x
	})
}

// hasUnit reports whether a party's own cells have the unit of a range.
func hasUnit(p model.Party, x *terms.Term) bool {
	cells := strings.ToLower(strings.Join(p.Written[x.ID], " "))
	return strings.Contains(cells, strings.TrimSuffix(strings.ToLower(x.Unit), "s"))
}

// cutWords leaves a party the words for the numbers of the reader's position.
func (t *Table) cutWords(p model.Party) model.Party {
	written := p.Written
	p.Written, p.Refers = nil, nil
	for _, x := range t.position {
		if words := written[x.Term]; words != nil && x.Value.Kind == terms.KindQuantity {
			if p.Written == nil {
				p.Written = map[string][]string{}
			}
			p.Written[t.Term(x.Term)] = words
		}
	}
	return p
}

// cutDomain lets a set have any capitals, and a quantity any number from 0 to the power of ten above those that
// the version has. The ends and the step in the file can come from the numbers of others.
func (t *Table) cutDomain(x *terms.Term) {
	x.Members = nil
	if x.Kind != terms.KindQuantity {
		return
	}
	numbers := append(t.numbers[x.ID], 0)
	x.Min, x.Max, x.Step = 0, powerAbove(slices.Max(numbers)), 0
	if least := slices.Min(numbers); least < 0 {
		x.Min = -powerAbove(-least)
	}
}

// powerAbove returns the least power of ten above n, from 10, or n if a range cannot reach so far.
func powerAbove(n terms.Number) terms.Number {
	const far = 1e12 * terms.One
	power := 10 * terms.One
	for power <= n && power < far {
		power *= 10
	}
	return max(power, n)
}

// withTwoOptions returns a term for the record, in which a choice must have two options or more.
func withTwoOptions(x terms.Term) terms.Term {
	taken := ids{}
	for _, option := range x.Options {
		taken[option] = true
	}
	for x.Kind == terms.KindChoice && len(x.Options) < 2 {
		titles := terse.Each(x.Options, func(o string) string { return x.Label(terms.Choice(o)) })
		x.Options, x.Titles = append(slices.Clip(x.Options), taken.free("untabled")), append(titles, "Untabled value")
	}
	return x
}
