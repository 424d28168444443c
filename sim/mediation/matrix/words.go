package matrix

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Label writes a value of the article, such as "800,000 soldiers". nil is a text without it.
func (a *Article) Label(w wording.Words, v *terms.Value) string {
	if v == nil {
		return "not in the text"
	}
	if a.bare {
		return text.OneLine(w.Amount(a.ID, *v))
	}
	return text.OneLine(w.Value(a.ID, *v))
}

// Bare returns the article for a place where its unit is known: it writes numbers without it.
func (a *Article) Bare() *Article {
	b := *a
	b.bare = true
	return &b
}

// Describe writes a choice: a value, "below 800,000 soldiers", "10 to 20 km" or "21 km or more".
func (a *Article) Describe(w wording.Words, c feasible.Choice) string {
	with := func(n terms.Number) string { return a.Label(w, new(terms.Quantity(n))) }
	low, high, grain := c.Low.Quantity, c.High.Quantity, max(a.Step, 1)
	first, last := low == a.Min, high+grain > a.Max
	switch {
	case c.Low.Equal(c.High):
		return a.Label(w, &c.Low)
	case first && !last && (c.Below || a.Step > 0 && slices.ContainsFunc(feasible.Named(a.tests), terms.Quantity(high+grain).Equal)):
		return "below " + with(high+grain)
	case first && !last:
		return with(high) + " or less"
	case last && c.Above:
		return "above " + with(low-1)
	case last && !first && a.hasTest(terms.OpMore, low-grain): // the number that the file has
		return "above " + with(low-grain)
	case last && !first:
		return with(low) + " or more"
	}
	from, to := a.Bare().Label(w, &c.Low), with(high)
	if c.Above {
		from = "above " + a.Bare().Label(w, new(terms.Quantity(low-1)))
	}
	if c.Below {
		to = "below " + with(high+1)
	}
	return from + " to " + to
}

func (a *Article) hasTest(op terms.Op, n terms.Number) bool {
	return slices.ContainsFunc(a.tests, func(t terms.Test) bool { return t.Op == op && t.Values[0].Quantity == n })
}

// Either writes some choices, with neighbouring stretches as one: "None or Returned".
func (a *Article) Either(w wording.Words, choices []feasible.Choice) string {
	var all []string
	for i := 0; i < len(choices); i++ {
		c := choices[i]
		for ; feasible.IsRange(a.Term) && i+1 < len(choices) && choices[i+1].Low.Quantity == c.High.Quantity+max(a.Step, 1); i++ {
			c.High, c.Below = choices[i+1].High, choices[i+1].Below
		}
		all = append(all, a.Describe(w, c))
	}
	return text.Join(all, "or")
}

// Short names the article in a list: its number, or its title in quotation marks.
func (a *Article) Short() string {
	if a.Number != "" {
		return a.Number
	}
	return text.Quoted(a.Heading)
}

// Noun returns what stands before a list of articles: "article ", "articles ", or nothing if some
// have no number.
func Noun(all []*Article) string {
	switch {
	case len(all) == 0 || slices.ContainsFunc(all, func(a *Article) bool { return a.Number == "" }):
		return ""
	case len(all) == 1:
		return "term "
	}
	return "terms "
}

// List names articles: "articles 7 and 21".
func List(all []*Article) string {
	names := make([]string, len(all))
	for i, a := range all {
		names[i] = a.Short()
	}
	return Noun(all) + text.Join(names, "and")
}
