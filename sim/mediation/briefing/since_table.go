package briefing

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/text"
)

func (c *comparison) parties() {
	for _, x := range c.now.s.Charter.Capitals {
		if about := (Change{Kind: OfTable, Party: x.ID}); c.old.s.Charter.Capital(x.ID) == nil {
			c.add(about, c.now.w.Do([]string{x.ID}, "is", "are")+" a new party.")
		} else if c.old.w.Name(x.ID) != c.now.w.Name(x.ID) {
			c.add(about, c.old.w.Do([]string{x.ID}, "is", "are")+" now called "+text.Quoted(c.now.w.Name(x.ID))+".")
		}
	}
	for _, x := range c.old.s.Charter.Capitals {
		if c.now.s.Charter.Capital(x.ID) == nil {
			c.add(Change{Kind: OfTable, Party: x.ID}, c.old.w.Do([]string{x.ID}, "is", "are")+" no longer a party.")
		}
	}
}

func (c *comparison) articles() {
	for i := range c.now.s.Charter.Terms {
		term := &c.now.s.Charter.Terms[i]
		old, about, name := c.old.s.Charter.Term(term.ID), Change{Kind: OfTable, Term: term.ID}, text.UpperFirst(c.now.article(term.ID))
		if old == nil {
			c.add(about, name+" is new.")
			continue
		}
		if old.Name() != term.Name() {
			c.add(about, text.Quoted(old.Name())+" is now called "+text.Quoted(term.Name())+".")
		}
		if term.Kind == terms.KindQuantity && old.Kind == term.Kind {
			if was, is := c.old.span(old), c.now.span(term); was != is {
				c.add(about, name+" now ranges "+is+", no longer "+was+".")
			}
		} else if term.Kind == terms.KindQuantity {
			c.add(about, name+" is now a number "+c.now.span(term)+".")
		} else {
			c.values(about, name, old, term)
		}
		wordings := func(t *Talks) string {
			return strings.Join(terse.Each(terse.Filter(t.s.Wordings, func(w model.Wording) bool { return w.Test.Term == term.ID }), func(w model.Wording) string { return w.Test.String() + w.Text }), "\n")
		}
		if wordings(c.old) != wordings(c.now) {
			c.add(about, name+" was reworded.")
		}
	}
	for _, x := range c.old.s.Charter.Terms {
		if c.now.s.Charter.Term(x.ID) == nil {
			c.add(Change{Kind: OfTable, Term: x.ID}, text.UpperFirst(c.old.article(x.ID))+" was removed.")
		}
	}
}

func (t *Talks) span(x *terms.Term) string {
	return "from " + t.w.Amount(x.ID, terms.Quantity(x.Min)) + " to " + t.w.Value(x.ID, terms.Quantity(x.Max)) + terse.Only(x.Step != 0, " in steps of "+x.Step.String())
}

func (c *comparison) values(about Change, name string, old, now *terms.Term) {
	before, after := feasible.Values(old, nil), feasible.Values(now, nil)
	for _, v := range after {
		if is := c.now.value(now.ID, &v); !slices.ContainsFunc(before, v.Equal) {
			c.add(about, name+" has the new value "+is+".")
		} else if was := c.old.value(old.ID, &v); was != is {
			c.add(about, name+": the value "+was+" is now called "+is+".")
		}
	}
	for _, v := range before {
		if !slices.ContainsFunc(after, v.Equal) {
			c.add(about, name+" no longer has the value "+c.old.value(old.ID, &v)+".")
		}
	}
}
