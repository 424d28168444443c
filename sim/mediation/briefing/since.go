package briefing

import (
	"cmp"
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/text"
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
	OfPapers    ChangeKind = "Plans"
	OfRules     ChangeKind = "Rules and constraints"
	OfMoves     ChangeKind = "What happened since"
	OfDisputes  ChangeKind = "What blocks a deal"
	OfTable     ChangeKind = "Parties, terms and values"
	OfAnswer    ChangeKind = "The answer"
)

var kinds = []ChangeKind{OfPositions, OfPapers, OfRules, OfMoves, OfDisputes, OfTable}

// Since plays two scenarios, and lists every difference that concerns the talks: not the machines,
// the expectations, about or the briefs. Parties, articles, values and plans are matched by their ids.
func Since(ctx context.Context, old, now *model.Scenario) ([]Change, error) {
	before, err := Play(ctx, old)
	if err != nil {
		return nil, err
	}
	after, err := Play(ctx, now)
	if err != nil {
		return nil, err
	}
	return compare(before, after).changes, ctx.Err()
}

type comparison struct {
	old, now   *Talks
	then, says string // the two answers, in short
	changes    []Change
}

func compare(old, now *Talks) *comparison {
	c := &comparison{old: old, now: now}
	then, _ := old.overall()
	says, _ := now.overall()
	c.then, c.says = then.short(), says.short()
	for _, id := range now.alphabetical(terse.Each(now.s.Parties, func(p model.Party) string { return p.Capital })) {
		c.limits(id)
		c.points(id)
	}
	c.papers()
	c.facts()
	c.links()
	c.happenings()
	c.disputes()
	c.parties()
	c.articles()
	slices.SortStableFunc(c.changes, func(x, y Change) int { return slices.Index(kinds, x.Kind) - slices.Index(kinds, y.Kind) })
	if !reflect.DeepEqual(then.gist, says.gist) {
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
	if c.changes == nil {
		lead = doc.In(doc.Plain, "The answer then and now: ").And(doc.Bold, c.says).And(doc.Plain, " No difference was found.")
	}
	page := []doc.Block{t.above(t.title()), doc.Say(doc.Headline, "What moved"), doc.Paragraph{Kind: doc.Lead, Text: lead}}
	for _, kind := range kinds {
		if all := terse.Filter(c.changes, func(x Change) bool { return x.Kind == kind }); all != nil {
			page = append(page, heading(string(kind), terse.Only(kind == OfPositions, "as they are assumed")), doc.List(terse.Each(all, func(x Change) string { return x.Text })))
		}
	}
	return page
}

// papers lists the papers that are new, changed or gone.
func (c *comparison) papers() {
	for _, p := range terse.Filter(c.now.papers, func(p *paper) bool { return p.from == nil }) {
		about, name := Change{Kind: OfPapers, Plan: p.plan.ID}, c.now.named(p)
		if p.unwritten {
			continue
		}
		if c.old.s.Plan(p.plan.ID) == nil || c.old.tabled(p.plan.ID).unwritten {
			c.add(about, name+" is a new "+p.noun()+terse.Only(p.by != "", ", proposed by "+c.now.amid(filled(p.by)...))+".")
			continue
		}
		old := c.old.tabled(p.plan.ID)
		if old.title != p.title {
			c.add(about, c.old.named(old)+" is now called "+name+".")
		}
		switch {
		case old.by != p.by && p.by != "":
			c.add(about, name+" is now proposed by "+c.now.amid(p.by)+".")
		case old.plan.Working != p.plan.Working || old.holder != p.holder:
			c.add(about, name+" is now a "+p.noun()+terse.Only(p.holder != "", " for "+c.now.amid(filled(p.holder)...))+".")
		case old.by != p.by:
			c.add(about, name+" is no longer proposed.")
		}
		// An amendment is told as a move. This is about the version that the file writes out.
		before, after := old.plan.Draft.Terms, p.plan.Draft.Terms
		first := terse.Only(!terms.SameSettings(after, p.text), ", in its first version,")
		for _, id := range c.now.differences(before, after) {
			about.Term = id
			from := cmp.Or(c.old.unreadIn(old, id), c.old.value(id, feasible.ValueIn(before, id)))
			to := cmp.Or(c.now.unreadIn(p, id), c.now.value(id, feasible.ValueIn(after, id)))
			if from != to { // else the same words are read in another way
				c.add(about, name+first+" changed in "+c.now.article(id)+": from "+from+" to "+to+".")
			}
		}
	}
	for _, p := range c.old.papers {
		if p.from == nil && !p.unwritten && c.now.s.Plan(p.plan.ID) == nil {
			c.add(Change{Kind: OfPapers, Plan: p.plan.ID}, c.old.named(p)+" was removed.")
		}
	}
}

func (p *paper) noun() string {
	switch {
	case p.holder != "":
		return "presumed position"
	case p.plan.Working:
		return "private draft"
	}
	return "plan"
}

// article names a term with its number and its title: "article 4 (Foreign arms)".
func (t *Talks) article(id string) string {
	number, heading := matrix.Split(t.s.Charter.Term(id))
	if number == "" {
		return text.Quoted(heading)
	}
	return "term " + number + " (" + heading + ")"
}

func (t *Talks) value(term string, v *terms.Value) string {
	if v == nil {
		return "nothing"
	}
	return text.Quoted(t.w.Value(term, *v))
}

// blocking returns the articles on which somebody must give way, and how many concessions it takes.
func (t *Talks) blocking() (articles map[string]bool, concessions int) {
	articles = map[string]bool{}
	for _, f := range terse.Filter(t.families(), t.isOpen) {
		maps.Copy(articles, t.clashing(f))
	}
	if _, f := t.overall(); f != nil && !t.inWords(f) && t.outlook(f).Proved {
		concessions = t.outlook(f).Count
	}
	return articles, concessions
}

// disputes lists the articles that have begun or ceased to block a deal, and says if it takes more or
// fewer concessions. It never says that an article is agreed.
func (c *comparison) disputes() {
	before, took := c.old.blocking()
	after, takes := c.now.blocking()
	for i := range c.now.s.Charter.Terms {
		id := c.now.s.Charter.Terms[i].ID
		if before[id] != after[id] {
			c.add(Change{Kind: OfDisputes, Term: id}, text.UpperFirst(c.now.article(id))+terse.Only(before[id], " no longer blocks.")+terse.Only(after[id], " now blocks."))
		}
	}
	if took != takes && took > 0 && takes > 0 {
		c.add(Change{Kind: OfDisputes}, "A deal needs "+counted(takes, "concession")+" (was "+standing.Number(took)+").")
	}
}
