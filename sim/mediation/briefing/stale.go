package briefing

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/text"
)

// contradiction writes the said moves, and the assumed limit that they go against.
func (t *Talks) contradiction(x feasible.Contradiction) string {
	did := func(verb string, versions []*feasible.Version) []string {
		return slices.Sorted(slices.Values(terse.Each(versions, func(v *feasible.Version) string { return verb + t.w.Plan(v.Plan) + t.whatBreaks(x, v.Text) })))
	}
	limit := "walk-away is " + x.From.String()
	switch x.Kind {
	case feasible.RedLine:
		limit = "red line is " + t.w.Limit(x.Tests)
	case feasible.Need:
		limit = "need is " + t.w.Limit(x.Tests)
	}
	moves := slices.Concat(did("consented to ", x.Consented), did("objected to ", x.Objected))
	return t.names(x.Capital) + " " + text.Join(moves, "and") + ", although the assumed " + limit + "."
}

// whatBreaks writes what a text says on the articles of a limit.
func (t *Talks) whatBreaks(x feasible.Contradiction, settings []terms.Setting) string {
	if x.Kind == feasible.WalkAway {
		return " at " + text.Points(policy.ScoreOf(feasible.PartyOf(t.s, x.Capital).Scores, settings))
	}
	about := terse.Filter(settings, func(s terms.Setting) bool { return x.IsAbout(s.Term) })
	return " with " + t.w.Limit(terse.Each(about, func(s terms.Setting) terms.Test {
		return terms.Test{Term: s.Term, Op: terms.OpIn, Values: []terms.Value{s.Value}}
	}))
}

func (t *Talks) staleLine(x feasible.Contradiction) string {
	return t.contradiction(x) + " The analysis of what could pass does not rely on that limit."
}

// staleIn returns the contradictions on the papers of a family.
func (t *Talks) staleIn(f *family) []feasible.Contradiction {
	return terse.Filter(t.stale, func(x feasible.Contradiction) bool {
		return slices.ContainsFunc(f.papers, func(p *paper) bool { return x.IsOn(p.plan.ID) })
	})
}

func (t *Talks) staleBlocks() []doc.Block {
	return terse.Each(t.stale, func(x feasible.Contradiction) doc.Block { return doc.Say(doc.Prose, t.staleLine(x)) })
}

// staleWarnings returns what the sender of a briefing is told.
func (t *Talks) staleWarnings() []string {
	return terse.Each(t.stale, func(x feasible.Contradiction) string { return "Warning: a limit may be stale. " + t.contradiction(x) })
}
