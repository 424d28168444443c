package briefing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/text"
)

// family is the rival drafts of one round.
type family struct {
	papers []*paper
	tabled []*paper // see drafts
	round  int      // how many rivals were adopted before its papers were proposed

	table    *matrix.Table
	prospect *feasible.Prospect
	changes  map[string][]feasible.Change
}

// families sorts the papers into families. What is signed is not open, so a plan that was proposed
// after a rival was signed begins a new one.
func (t *Talks) families() []*family {
	if t.grouped != nil {
		return t.grouped
	}
	signed := terse.Filter(t.papers, t.isSigned)
	// The longest paper founds a family, so that one on a few of its articles finds it.
	for _, p := range slices.SortedStableFunc(slices.Values(t.papers), longestFirst) {
		round := count(signed, func(x *paper) bool {
			return x.plan != p.plan && matrix.AreAlternatives(x.text, p.text) && viewIn(t.alone, x.plan.ID).DecidedAt < p.at
		})
		i := slices.IndexFunc(t.grouped, func(f *family) bool {
			isChained := slices.ContainsFunc(f.papers, func(q *paper) bool { return p.buildsOn(q) || q.buildsOn(p) })
			return slices.Contains(f.papers, p.from) || p.from == nil && f.round == round && !isChained && t.belongsTo(p, f.papers[0])
		})
		if i < 0 {
			i, t.grouped = len(t.grouped), append(t.grouped, &family{round: round})
		}
		t.grouped[i].papers = append(t.grouped[i].papers, p)
	}
	inOrder := func(p, q *paper) int { return slices.Index(t.papers, p) - slices.Index(t.papers, q) }
	for _, f := range t.grouped {
		slices.SortFunc(f.papers, inOrder)
	}
	slices.SortFunc(t.grouped, func(f, g *family) int { return inOrder(f.papers[0], g.papers[0]) })
	return t.grouped
}

// longestFirst orders papers by their articles, and not by their titles.
func longestFirst(p, q *paper) int {
	x, y := cmp.Or(p.from, p).text, cmp.Or(q.from, q).text
	return cmp.Or(len(y)-len(x), slices.CompareFunc(x, y, func(a, b terms.Setting) int { return cmp.Compare(a.Term, b.Term) }))
}

// buildsOn reports whether a paper requires that another has passed. Then the two are no rivals.
func (p *paper) buildsOn(other *paper) bool {
	return slices.ContainsFunc(p.plan.Draft.Requires, func(c terms.Condition) bool {
		return c.Plan == other.plan.ID && !c.Not && (c.Is == string(terms.Adopted) || c.Is == string(terms.InForce))
	})
}

// belongsTo reports whether a paper is about the same as a longer one. In a table of positions, a
// party's paper is also if it speaks of only a few of the articles. Assumed positions always are.
func (t *Talks) belongsTo(p, longer *paper) bool {
	shares := slices.ContainsFunc(p.text, func(x terms.Setting) bool { return feasible.ValueIn(longer.text, x.Term) != nil })
	isOwn := slices.Contains(t.book.Parties(longer.plan.Draft.Procedure, longer.text), t.author(p)) && t.author(p) != t.author(longer)
	arePositions := p.holder != "" && longer.holder != ""
	return matrix.AreAlternatives(p.text, longer.text) || shares && isOwn && IsTableOfPositions(t.s) || arePositions
}

func (t *Talks) familyOf(p *paper) *family {
	all := t.families()
	return all[slices.IndexFunc(all, func(f *family) bool { return slices.Contains(f.papers, p) })]
}

// drafts returns the papers that the answer is about: those of parties and mediators or, without
// any, the working texts. One that nobody wrote is the last resort.
func (f *family) drafts() []*paper {
	if f.tabled == nil {
		f.tabled = terse.Filter(f.papers, func(p *paper) bool { return !p.isTried() })
	}
	if f.tabled == nil {
		f.tabled = terse.Filter(f.written(), func(p *paper) bool { return p.from == nil })
	}
	if f.tabled == nil {
		f.tabled = f.papers[:1]
	}
	return f.tabled
}

// written returns the papers that a briefing shows.
func (f *family) written() []*paper {
	return terse.Filter(f.papers, func(p *paper) bool { return !p.unwritten })
}

// hasDraft reports whether somebody wrote a text from which the search starts.
func (f *family) hasDraft() bool { return !f.drafts()[0].unwritten }

// starts returns the drafts of which a deal can be made. One on a few of the articles is none.
func (f *family) starts() []*paper {
	longest := slices.MinFunc(f.drafts(), longestFirst).text
	return terse.Filter(f.drafts(), func(p *paper) bool { return len(p.text) == len(longest) || matrix.AreAlternatives(p.text, longest) })
}

// isOpen reports whether it makes sense to ask what could pass: there is a text, and none is signed.
func (t *Talks) isOpen(f *family) bool {
	return len(t.matrixOf(f).Articles) > 0 && !slices.ContainsFunc(f.papers, t.isSigned)
}

// openPapers returns the papers of the families that are open.
func (t *Talks) openPapers() []*paper {
	return terse.Filter(t.papers, func(p *paper) bool { return t.isOpen(t.familyOf(p)) })
}

// settled returns the drafts that need no brackets: they are signed, or would be adopted.
func (t *Talks) settled(f *family) []*paper {
	if signed := terse.Filter(f.drafts(), t.isSigned); signed != nil {
		return signed
	}
	if t.inWords(f) {
		return nil
	}
	return terse.Filter(f.starts(), t.wouldBeAdopted)
}

// wouldBeAdopted reports whether the run adopts a paper, and enough is recorded of the parties that
// it needs. That nothing is known against it is not enough.
func (t *Talks) wouldBeAdopted(p *paper) bool {
	if p.agreement() == nil || t.reader != "" {
		return p.agreement() != nil
	}
	d := t.draft(p)
	deal := t.search().Adopted(d)
	return d.Adopted && !p.unwritten && deal != nil && deal.Grounds().Firm
}

// hasLimits reports whether a party has limits or points for a family's articles, or has objected.
func (t *Talks) hasLimits(f *family) bool {
	return t.matrixOf(f).HasLimits() || slices.ContainsFunc(t.said.Objections, func(o feasible.Objection) bool {
		return slices.ContainsFunc(f.papers, func(p *paper) bool { return p.plan.ID == o.To.Plan })
	})
}

// matrixOf returns the articles and the parties of a family.
func (t *Talks) matrixOf(f *family) *matrix.Table {
	if f.table == nil {
		texts := terse.Each(f.drafts(), func(p *paper) []terms.Setting { return p.text })
		procedures := terse.Each(f.drafts(), func(p *paper) string { return p.plan.Draft.Procedure })
		f.table = matrix.ForProcedures(t.known.WithCited(), slices.Compact(procedures), texts...)
		f.table.Known = t.known
	}
	return f.table
}

// prospectOf returns whether the parties can agree on one of a family's drafts, with changes.
func (t *Talks) prospectOf(f *family) *feasible.Prospect {
	if f.prospect == nil {
		f.prospect = t.search().Find(terse.Each(f.starts(), t.draft)...)
	}
	return f.prospect
}

// prospectFrom returns what can be made of one paper.
func (t *Talks) prospectFrom(p *paper) *feasible.Prospect {
	if f := t.familyOf(p); slices.Equal(f.starts(), []*paper{p}) {
		return t.prospectOf(f)
	}
	if p.prospect == nil {
		p.prospect = t.search().Find(t.draft(p))
	}
	return p.prospect
}

func titles(papers []*paper) string {
	if len(papers) > mostColumns {
		return text.UpperFirst(counted(len(papers), "plan"))
	}
	return strings.Join(terse.Each(papers, func(p *paper) string { return p.title }), " · ")
}
