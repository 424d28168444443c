package briefing

import (
	"context"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	doc "github.com/parley-sim/parley/sim/internal/document"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/report/text"
)

// Change is one difference between two rounds.
type Change struct {
	Kind              ChangeKind
	Party, Plan, Term string // ids, or ""
	Text              string // a sentence
}

// ChangeKind says what has changed. Its value is the heading under which a briefing lists it.
type ChangeKind string

// The kinds, in the order in which they are listed.
const (
	OfPositions ChangeKind = "Limits and points"
	OfPapers    ChangeKind = "Papers"
	OfDisputes  ChangeKind = "Articles that closed or opened"
	OfTable     ChangeKind = "Parties, articles and values"
	OfAnswer    ChangeKind = "The answer"
)

// Since plays two scenarios, and lists what moved from the first to the second. Parties, articles,
// values and plans are matched by their ids.
func Since(ctx context.Context, old, now *scenarios.Scenario) ([]Change, error) {
	before, err := play(ctx, old)
	if err != nil {
		return nil, err
	}
	after, err := play(ctx, now)
	if err != nil {
		return nil, err
	}
	return compare(before, after).changes, ctx.Err()
}

type comparison struct {
	old, now   *Talks
	then, says string // the two headlines
	changes    []Change
}

func compare(old, now *Talks) *comparison {
	c := &comparison{old: old, now: now}
	then, _ := old.overall()
	says, _ := now.overall()
	c.then, c.says = then.Headline, says.Headline
	for _, id := range now.alphabetical(each(now.s.Parties, func(p scenarios.Party) string { return p.Capital })) {
		c.limits(id)
		c.points(id)
	}
	c.papers()
	c.disputes()
	c.parties()
	c.articles()
	if c.then != c.says {
		c.add(Change{Kind: OfAnswer}, "The answer then: "+c.then+" Now: "+c.says)
	}
	return c
}

func (c *comparison) add(x Change, sentence string) {
	x.Text = text.OneLine(sentence)
	c.changes = append(c.changes, x)
}

// whatMoved returns the first page of a briefing for a second round.
func (t *Talks) whatMoved(c *comparison) []doc.Block {
	lead := doc.In(doc.Plain, "The answer then: ").And(doc.Bold, c.then).And(doc.Plain, " Now: ").And(doc.Bold, c.says)
	if c.then == c.says {
		lead = doc.In(doc.Plain, "The answer then and now: ").And(doc.Bold, c.says).And(doc.Plain, only(c.changes == nil, " No limit, paper or article has changed."))
	}
	page := []doc.Block{t.above(t.title()), doc.Say(doc.Headline, "What moved"), doc.Paragraph{Kind: doc.Lead, Text: lead}}
	for _, kind := range []ChangeKind{OfPositions, OfPapers, OfDisputes, OfTable} {
		if all := filter(c.changes, func(x Change) bool { return x.Kind == kind }); all != nil {
			page = append(page, heading(string(kind), only(kind == OfPositions, "as they are assumed")), doc.List(each(all, func(x Change) string { return x.Text })))
		}
	}
	return page
}

// papers lists the papers that are new, changed or gone, and the answers that parties have given.
func (c *comparison) papers() {
	find := func(t *Talks, plan string) *paper {
		return slices.Concat(filter(t.papers, func(p *paper) bool { return p.plan.ID == plan }), []*paper{nil})[0]
	}
	for _, p := range filter(c.now.papers, func(p *paper) bool { return p.from == nil }) {
		old, about, name := find(c.old, p.plan.ID), Change{Kind: OfPapers, Plan: p.plan.ID}, c.now.named(p)
		if old == nil {
			c.add(about, name+" is a new "+map[bool]string{true: "working text", false: "paper"}[p.plan.Working]+only(p.by != "", ", tabled by "+c.now.amid(filled(p.by)...))+".")
			continue
		}
		if old.title != p.title {
			c.add(about, c.old.named(old)+" is now called "+name+".")
		}
		if old.by != p.by && p.by != "" {
			c.add(about, name+" is now tabled by "+c.now.amid(p.by)+".")
		} else if old.by != p.by {
			c.add(about, name+" is no longer tabled.")
		}
		for _, id := range c.now.differences(old.text, p.text) {
			about.Term = id
			c.add(about, name+" changed in "+c.now.article(id)+": from "+c.old.value(id, matrix.ValueIn(old.text, id))+" to "+c.now.value(id, matrix.ValueIn(p.text, id))+".")
		}
		said := map[string]string{}
		for _, x := range c.old.standings(old) {
			said[x.Party] = x.Word()
		}
		for _, x := range c.now.standings(p) {
			if was := said[x.Party]; was != "" && was != x.Word() && !x.Computed && old.by == p.by {
				c.add(Change{Kind: OfPapers, Plan: p.plan.ID, Party: x.Party}, c.now.names(x.Party)+" on "+name+": then "+text.Quoted(was)+", now "+text.Quoted(x.Word())+".")
			}
		}
	}
	for _, p := range c.old.papers {
		if p.from == nil && find(c.now, p.plan.ID) == nil {
			c.add(Change{Kind: OfPapers, Plan: p.plan.ID}, c.old.named(p)+" is gone.")
		}
	}
}

// article names a term with its number and its title: "article 4 (Foreign arms)".
func (t *Talks) article(id string) string {
	number, heading := matrix.Split(t.s.Charter.Term(id))
	if number == "" {
		return text.Quoted(heading)
	}
	return "article " + number + " (" + heading + ")"
}

func (t *Talks) value(term string, v *terms.Value) string {
	if v == nil {
		return "nothing"
	}
	return text.Quoted(t.w.Value(term, *v))
}

// dispute is how far the parties are apart on an article.
type dispute int

const (
	agreeable dispute = iota + 1 // some draft has a value that nobody refuses
	inBrackets
	inClash
)

func (t *Talks) disputes() map[string]dispute {
	all := map[string]dispute{}
	for _, f := range t.families() {
		clashing := t.clashing(f)
		for _, a := range t.matrixOf(f).Articles {
			if all[a.ID] != 0 && f.papers[0].view == nil {
				continue // a plan that nobody has proposed reopens nothing
			}
			if all[a.ID] = agreeable; clashing[a.ID] {
				all[a.ID] = inClash
			} else if len(f.adopted()) == 0 && !slices.ContainsFunc(t.alternatives(f, a), func(x alternative) bool { return x.in != nil && len(x.refuse) == 0 }) {
				all[a.ID] = inBrackets
			}
		}
	}
	return all
}

// disputes lists the articles on which the parties have come closer or moved apart.
func (c *comparison) disputes() {
	before, after := c.old.disputes(), c.now.disputes()
	for i := range c.now.s.Charter.Terms {
		id := c.now.s.Charter.Terms[i].ID
		if was, is := before[id], after[id]; was != 0 && is != 0 && was != is {
			state := map[dispute]string{agreeable: "a draft has a value that nobody is known to refuse", inBrackets: "the value of each draft is refused", inClash: "somebody must give way"}[is]
			if was == inClash {
				state = "nobody has to give way on it any more" + only(is == inBrackets, ", but "+state)
			}
			c.add(Change{Kind: OfDisputes, Term: id}, text.UpperFirst(c.now.article(id))+map[bool]string{true: " closed: ", false: " opened: "}[is < was]+state+".")
		}
	}
}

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
		} else {
			c.values(about, name, old, term)
		}
		wordings := func(t *Talks) string {
			return strings.Join(each(filter(t.s.Wordings, func(w scenarios.Wording) bool { return w.Test.Term == term.ID }), func(w scenarios.Wording) string { return w.Test.String() + w.Text }), "\n")
		}
		if wordings(c.old) != wordings(c.now) {
			c.add(about, name+" has another wording.")
		}
	}
	for _, x := range c.old.s.Charter.Terms {
		if c.now.s.Charter.Term(x.ID) == nil {
			c.add(Change{Kind: OfTable, Term: x.ID}, text.UpperFirst(c.old.article(x.ID))+" is gone.")
		}
	}
}

func (t *Talks) span(x *terms.Term) string {
	return "from " + t.w.Amount(x.ID, terms.Quantity(x.Min)) + " to " + t.w.Value(x.ID, terms.Quantity(x.Max)) + only(x.Step != 0, " in steps of "+x.Step.String())
}

func (c *comparison) values(about Change, name string, old, now *terms.Term) {
	before, after := matrix.Values(old, nil), matrix.Values(now, nil)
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
